package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes how blocks extend to the other issuers of a provider. Authorizes nothing. Thread-safe. */
public final class ProviderBlocks {
  private final EventStore store;
  private final IssuerRegistry registry;
  private final ProviderAccounts accounts;

  ProviderBlocks(EventStore store, IssuerRegistry registry) {
    this.store = store;
    this.registry = registry;
    this.accounts = new ProviderAccounts(store);
  }

  /** @param isForTenant whether to disregard the blocks that the issuer's tenant may not learn of */
  public boolean isBlocked(IssuerScopedName login, boolean isForTenant) {
    return issuerOf(login)
        .anyMatch(issuer -> isForTenant ? issuer.isVisiblyBlocked(login.name()) : issuer.isBlocked(login.name()));
  }

  /** The logins at other issuers whose block would cover this one. */
  public List<IssuerScopedName> coveringLogins(IssuerScopedName login) {
    return issuerOf(login).flatMap(issuer -> issuer.inheritedBlocks().stream())
        .flatMap(each -> each.coveringLogins(login.name())).filter(other -> !other.equals(login)).toList();
  }

  /** What else keeps a login out, for the caller who unblocks it. */
  Optional<String> describeOtherBlocks(IssuerScopedName login, boolean isForTenant) {
    return issuerOf(login).flatMap(issuer -> issuer.blockedElsewhere(login.name(), isForTenant).stream())
        .map(other -> isForTenant && other.tenant().isEmpty()
            ? "have a superuser lift the block at the system issuer '" + other.issuer() + "'"
            : "run 'spike auth unblock " + other + "'")
        .distinct().reduce((one, other) -> one + ", and " + other)
        .map(steps -> "a block at another issuer of this provider keeps the person out; " + steps);
  }

  /** The issuers that a block does not reach because of its age. */
  Optional<String> describeExemptions(Issuer source, String subject) {
    return tenantsInReach(source).flatMap(tenant -> inheritedIn(tenant, source))
        .filter(each -> each.exempt().isBlocked(subject))
        .map(each -> new IssuerScopedName(each.target().tenant(), each.target().name(), subject))
        .filter(login -> !isBlocked(login, !source.tenant().isEmpty())).map(IssuerScopedName::qualifiedIssuer).sorted()
        .reduce((one, other) -> one + ", " + other)
        .map(names -> "this login was first blocked before feature level " + FeatureLevel.PROVIDER_BLOCKS
            + ", so its block does not cover " + names + " until the upgrade is finalized; block the person there too");
  }

  /** The issuers with blocks that will hold at {@code target} only once the upgrade is finalized. */
  List<Issuer> sourcesOfPendingBlocks(Issuer target) {
    if (store.state().requireCluster().featureLevel() >= FeatureLevel.UPGRADE_REPAIRS) {
      return List.of();
    }
    return Stream.of("", target.tenant()).distinct()
        .flatMap(tenant -> registry.listReadable(tenant, GroupDirectory.LATEST).stream()).map(TrustedIssuer::definition)
        .filter(source -> ProviderAccounts.reaches(source, target) && source.blockedSubjects().stream()
            .anyMatch(subject -> accounts.translate(source, subject, target).stream()
                .noneMatch(name -> isBlocked(new IssuerScopedName(target.tenant(), target.name(), name), false))))
        .toList();
  }

  /** The blocks that {@code target} inherits from {@code source} and does not have itself, under its own subjects. */
  List<LoginBlock> blocksToCopy(Issuer source, TrustedIssuer target) {
    return target.inheritedBlocks().stream().filter(each -> each.isFrom(source))
        .flatMap(InheritedBlocks::blockedSubjects)
        .flatMap(subject -> accounts.translate(source, subject, target.definition()).stream())
        .filter(subject -> target.isBlocked(subject) && !target.ownBlocks().isBlocked(subject))
        .map(subject -> new LoginBlock(subject, null)).toList();
  }

  Stream<String> tenantsInReach(Issuer source) {
    return source.tenant().isEmpty() ? registry.tenantsWithIssuers().stream() : Stream.of(source.tenant());
  }

  Stream<InheritedBlocks> inheritedIn(String tenant, Issuer source) {
    return registry.listReadable(tenant, GroupDirectory.LATEST).stream()
        .flatMap(issuer -> issuer.inheritedBlocks().stream()).filter(each -> each.isFrom(source));
  }

  private Stream<TrustedIssuer> issuerOf(IssuerScopedName login) {
    return registry.findReadable(login.tenant(), login.issuer(), GroupDirectory.LATEST).stream();
  }
}
