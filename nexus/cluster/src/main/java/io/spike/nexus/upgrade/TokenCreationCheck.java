package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.UpgradeFinding;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the roles that lose token creation at level 8, although the audit log shows that they use it. It reads the log
 * once, and only if a role does not mention token creation. For one check; not thread-safe.
 */
final class TokenCreationCheck {

  private static final int MAX_RECORDS = 100_000;
  private static final Duration INDEX_WAIT = Duration.ofSeconds(3);
  /** A creation is recorded as a login whose path is the operation's name. A real login has its role or ID there. */
  private static final AuditFilter CREATIONS = AuditFilter.SUCCESSFUL.withOperation(Operation.LOGIN.auditName())
      .onPath(Operation.LOGIN.auditName());

  private final EventStore store;
  private final AuditIndex index;
  private final Issuers issuers;
  private final Consumer<UpgradeFinding> findings;
  private final Map<String, Set<Creator>> creatorsByIssuer = new HashMap<>();
  private boolean hasSearched;

  private record Creator(String subject, String id) {}

  TokenCreationCheck(EventStore store, AuditIndex index, Issuers issuers, Consumer<UpgradeFinding> findings) {
    this.store = store;
    this.index = index;
    this.issuers = issuers;
    this.findings = findings;
  }

  void check(Issuer issuer) {
    List<IssuerRole> undecided = issuer.roles().stream().filter(role -> role.tokenCreation().isEmpty()).toList();
    if (undecided.isEmpty() || UpgradeEntry.startsAtOrAbove(store, FeatureLevel.TOKEN_ANCESTRY)) {
      return;
    }
    if (!hasSearched) {
      hasSearched = true;
      search();
    }
    Set<Creator> creators = creatorsByIssuer
        .getOrDefault(new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer(), Set.of());
    for (IssuerRole role : undecided) {
      if (creators.stream().anyMatch(creator -> mayBelongTo(creator, issuer, role))) {
        findings.accept(new UpgradeFinding("issuer-loses-token-creation", issuer.tenant(), issuer.name(),
            "role '" + role.name() + "' has created tokens, which it cannot from level 8 on; to keep that, run"
                + " 'spike auth role update " + issuer.name() + " " + role.name()
                + (issuer.tenant().isEmpty() ? "" : " --tenant " + issuer.tenant())
                + " --token-creation allow', or else choose deny"));
      }
    }
  }

  /** A record does not name the role of a JWT, so every role counts that can yield its SPIFFE ID. */
  private boolean mayBelongTo(Creator creator, Issuer issuer, IssuerRole role) {
    return issuer.isAppRole()
        ? role.name().equals(creator.subject)
        : issuers.canYield(issuer, role, SpiffeId.parse(creator.id));
  }

  private void search() {
    if (!awaitIndex()) {
      // This holds the level, because the index will catch up.
      findings.accept(new UpgradeFinding(UpgradeFinding.NOT_CHECKED, "", "",
          "the audit index is being built, so the roles that have created tokens are unknown; check again later"));
    } else if (index.newReader().scan(CREATIONS, null, MAX_RECORDS, record -> {
      IssuerScopedName.parse(record.access().login())
          .ifPresent(login -> creatorsByIssuer.computeIfAbsent(login.qualifiedIssuer(), _ -> new HashSet<>())
              .add(new Creator(login.name(), record.access().actor())));
      return true;
    }) != null) {
      findings.accept(UpgradeFinding.withoutHold(UpgradeFinding.NOT_CHECKED, "", "",
          "only the newest audit records were searched for roles that have created tokens; to see all, run"
              + " 'spike audit query --operation login --path login --group-by login'"));
    }
  }

  private boolean awaitIndex() {
    try {
      return index.await(store.state().sequence(), Instant.now().plus(INDEX_WAIT));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
