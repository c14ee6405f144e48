package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.UpgradeFinding;
import io.spike.identity.SpiffeId;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.upgrade.TokenCreatorSearch.Creator;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the roles that lose token creation at level 8, although the audit log shows that they use it. It advances the
 * search once, and only if a role does not mention token creation. For one check; not thread-safe.
 */
final class TokenCreationCheck {

  private final EventStore store;
  private final TokenCreatorSearch search;
  private final Issuers issuers;
  private final Consumer<UpgradeFinding> findings;
  private final Set<Integer> checkedTenants = new HashSet<>();
  private TokenCreatorSearch.@Nullable Found found;

  TokenCreationCheck(EventStore store, TokenCreatorSearch search, Issuers issuers, Consumer<UpgradeFinding> findings) {
    this.store = store;
    this.search = search;
    this.issuers = issuers;
    this.findings = findings;
  }

  void check(int tenant, Issuer issuer) {
    List<IssuerRole> undecided = issuer.roles().stream().filter(role -> role.tokenCreation().isEmpty()).toList();
    if (undecided.isEmpty() || UpgradeEntry.startsAtOrAbove(store, FeatureLevel.TOKEN_ANCESTRY)) {
      return;
    }
    if (found == null) {
      found = search.advance(store.state().sequence(), store.state().tenants().keySet());
    }
    if (checkedTenants.add(tenant)) {
      // In the system tenant this holds the level, which cannot be lowered again.
      found.obstacleIn(tenant).ifPresent(cause -> findings.accept(new UpgradeFinding(UpgradeFinding.NOT_CHECKED,
          issuer.tenant(), "", cause + ", so more roles may have created tokens, which they cannot from level 8 on;"
              + " check again later, or choose --token-creation allow or deny for every role")));
    }
    List<Creator> creators = found.creators().stream()
        .filter(each -> each.login().tenant().equals(issuer.tenant()) && each.login().issuer().equals(issuer.name()))
        .toList();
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
        ? role.name().equals(creator.login().name())
        : issuers.canYield(issuer, role, SpiffeId.parse(creator.id()));
  }
}
