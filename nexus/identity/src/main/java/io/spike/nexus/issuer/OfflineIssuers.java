package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.nexus.call.Failure;
import io.spike.nexus.restore.IssuerEditor;
import io.spike.store.EventStore;
import io.spike.store.IssuerAccess;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Header;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.metadata.LoginLinks;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Narrows the issuers of a temporary store, by the rules that {@link Issuers} applies to requests. */
public final class OfflineIssuers implements IssuerEditor {

  @Override
  public Issuer read(EventStore store, long sequence) {
    return IssuerRegistry.decode(IssuerAccess.of(store).definition(sequence));
  }

  @Override
  public boolean onlyRevokes(Issuer old, Issuer next) {
    try {
      return IssuerNarrowing.onlyRevokes(old, Issuers.withRoleIds(next, old));
    } catch (Failure | IllegalArgumentException _) {
      // Parts of two definitions need not fit together, as when only one of them has static keys.
      return false;
    }
  }

  @Override
  public Issuer fixedFields(Issuer issuer) {
    return IssuerNarrowing.fixedFields(issuer);
  }

  @Override
  public boolean covers(Issuer issuer, LoginBlock block) {
    return new BlockedLogins(issuer.blocks()).isRevoked(block.subject(),
        Objects.requireNonNullElse(block.unblockedAt(), Instant.MAX));
  }

  @Override
  public LoginLinks linksOf(Issuer issuer) {
    return AccountDirectory.linksOf(issuer);
  }

  @Override
  public IssuerRole withNewId(IssuerRole role) {
    return role.withId(Issuers.newRoleId());
  }

  @Override
  public void narrow(LocalWriter writer, Header original, UnaryOperator<Issuer> change)
      throws IOException, NotWrittenException {
    IssuerHead head = writer.store().log().issuer(original.tenant(), original.stream());
    Issuer old = read(writer.store(), head.lastSequence());
    Issuer draft = change.apply(old);
    Set<Long> keptIds = draft.roles().stream().map(IssuerRole::id).collect(Collectors.toSet());
    Issuer next;
    try {
      next = Issuers.withRoleIds(BlockedLogins.with(draft.withBlocks(old.blocks()), draft.blocks()),
          old.with(old.roles().stream().filter(role -> keptIds.contains(role.id())).toList(), 0));
    } catch (Failure e) {
      throw new NotWrittenException(String.valueOf(e.message()));
    }
    if (!IssuerNarrowing.onlyRevokes(old, next)) {
      throw new NotWrittenException("it could grant more access");
    }
    writer.requireFeatureLevel(minFeatureLevel(next));
    writer.write(original.tenant(), original,
        writer.store().issuers().replace(old.name(), head,
            StoredIssuer.read(writer.store(), head.lastSequence()).with(next).encode()));
  }

  /** The level from which a log can hold what a narrowing adds. Deciders cannot check this in an encrypted definition. */
  private static int minFeatureLevel(Issuer issuer) {
    if (issuer.hasExtendedSettings()) {
      return FeatureLevel.EXTENDED_ISSUER_SETTINGS;
    }
    if (issuer.roles().stream().anyMatch(role -> !role.groupsFilter().isEmpty())) {
      return FeatureLevel.GROUP_FILTERS;
    }
    return issuer.blocks().isEmpty() ? FeatureLevel.FIRST : FeatureLevel.LOGIN_BLOCKS;
  }
}
