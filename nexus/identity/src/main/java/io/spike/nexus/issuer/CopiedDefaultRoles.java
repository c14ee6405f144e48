package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.store.EventStore;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.proposal.Caller;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Replaces the role 'default' that a Vault import below feature level 7 copied from another role with a reference to that
 * role, so that narrowing or deleting the original ends its logins. If the two differ, only a person knows which is
 * meant, so the copy stays. Thread-safe.
 */
public final class CopiedDefaultRoles {

  private final EventStore store;
  private final RecordUpdater updater;

  public CopiedDefaultRoles(EventStore store, LogWriter writer) {
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
  }

  /**
   * Replaces the copies that an unsealed tenant had at the entry {@code upgrade}. A later role of that name is somebody's
   * choice, and only gets a warning.
   */
  public void replace(int tenant, long upgrade, Caller caller, Supplier<Instant> deadline) throws Exception {
    for (long sequence : store.issuers().definitionSequences(tenant, upgrade)) {
      Issuer old = StoredIssuer.read(store, sequence).definition();
      if (equalOriginalOf(old).isPresent()) {
        updater.update(Cause.sideEffect(deadline.get()), () -> plan(tenant, old, caller));
      }
    }
  }

  /** The name of the role that the role 'default' was copied from, if it can replace that copy. */
  public static Optional<String> equalOriginalOf(Issuer issuer) {
    return new ImportWarnings(issuer).equalOriginalOfDefaultRole();
  }

  private Plan<Boolean> plan(int tenant, Issuer old, Caller caller) {
    IssuerHead head = store.issuers().head(tenant, old.name());
    if (!head.exists()) {
      return Plan.unchanged(false);
    }
    StoredIssuer current = StoredIssuer.read(store, head.lastSequence());
    Optional<String> original = equalOriginalOf(current.definition());
    if (original.isEmpty() || !idOfDefault(current.definition()).equals(idOfDefault(old))) {
      return Plan.unchanged(false);
    }
    StoredIssuer next = current.withoutRole(IssuerRole.DEFAULT);
    if (next.definition().defaultRole().isEmpty() || next.definition().defaultRole().equals(IssuerRole.DEFAULT)) {
      next = next.with(next.definition().toBuilder().defaultRole(original.get()).build());
    }
    // Whoever now logs in without a role could already log in by naming the original.
    return new Plan<>(true, List.of(store.issuers().replace(old.name(), head, next.encode())),
        _ -> new LogWriter.Authorized(tenant, caller, /* onlyRevokes= */ true));
  }

  private static Optional<Long> idOfDefault(Issuer issuer) {
    return issuer.findRole(IssuerRole.DEFAULT).map(IssuerRole::id);
  }
}
