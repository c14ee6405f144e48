package io.spike.nexus.restore;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.metadata.LoginLinks;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import java.io.IOException;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;

/**
 * Compares and narrows the issuers of a temporary store. A restore must follow the same rules as a request, so the
 * server provides the implementation at run time.
 */
public interface IssuerEditor {

  static IssuerEditor load() {
    return ServiceLoader.load(IssuerEditor.class, IssuerEditor.class.getClassLoader()).findFirst().orElseThrow(
        () -> new IllegalStateException(
            "spike-nexus-identity is not on the class path; restore with the server package"));
  }

  Issuer read(EventStore store, long sequence);

  /** Whether a write of {@code next} provably gives nobody more access. */
  boolean onlyRevokes(Issuer old, Issuer next);

  /** The settings for which {@link #onlyRevokes} has no rule. */
  Issuer fixedFields(Issuer issuer);

  /** Whether the issuer already rejects all that this block does. */
  boolean covers(Issuer issuer, LoginBlock block);

  LoginLinks linksOf(Issuer issuer);

  /** Invalidates the role's tokens and secret IDs. */
  IssuerRole withNewId(IssuerRole role);

  /**
   * @param original the discarded entry that this repeats
   * @param change its blocks are added to the stored ones
   */
  void narrow(LocalWriter writer, Header original, UnaryOperator<Issuer> change)
      throws IOException, NotWrittenException;
}
