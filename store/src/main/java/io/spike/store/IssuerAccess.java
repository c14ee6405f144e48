package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Subject;

/**
 * Decrypts the definitions of issuers, which may contain an OIDC client secret.
 *
 * <p>Only the classes in {@code config/key-access.txt} may use this. Thread-safe; throws {@link SealedException}
 * while the keys are unavailable.
 */
public final class IssuerAccess {

  private final EventStore store;

  private IssuerAccess(EventStore store) {
    this.store = store;
  }

  public static IssuerAccess of(EventStore store) {
    return new IssuerAccess(store);
  }

  /** The definition that the entry at {@code sequence} wrote. */
  public byte[] definition(long sequence) {
    if (store.log().requireEntry(sequence).header().kind().subject() != Subject.ISSUER) {
      throw new IllegalArgumentException("entry " + sequence + " does not define an issuer");
    }
    return store.issuers().definition(sequence);
  }
}
