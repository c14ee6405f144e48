package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the inherited blocks that would end when an issuer's provider, keys or client change. Authorizes nothing. Thread-safe. */
public final class LiftedBlocks {
  private final EventStore store;
  private final IssuerRegistry registry;

  LiftedBlocks(EventStore store, IssuerRegistry registry) {
    this.store = store;
    this.registry = registry;
  }

  /**
   * Throws if {@code next} keeps its provider but would no longer inherit a block. It cannot keep them by its earlier keys,
   * because with a key of its own, a tenant could then test who is blocked.
   */
  void requireInheritanceKept(Issuer next) throws Failure {
    TrustedIssuer old = registry.findReadable(next.tenant(), next.name(), GroupDirectory.LATEST).orElse(null);
    if (old == null || hasSameReach(old.definition(), next) || !old.definition().issuer().equals(next.issuer())) {
      return;
    }
    int tenant = registry.readableTenant(next.tenant()).orElseThrow();
    Set<String> kept = Stream.concat(next.blockedSubjects().stream(),
        InheritedBlocks.load(store, registry, tenant, next, GroupDirectory.LATEST).stream()
            .flatMap(InheritedBlocks::blockedSubjects))
        .collect(Collectors.toSet());
    for (InheritedBlocks inherited : old.inheritedBlocks()) {
      if (!inherited.blockedSubjects().allMatch(kept::contains)) {
        throw Failure.badRequest("with these keys, the blocks of issuer " + nameOf(inherited.source().definition())
            + " would no longer hold here; add the keys to that issuer first, or fetch them with --discovery-url");
      }
    }
  }

  /** The blocks that {@code next} would stop passing on, below the level at which they last. Names no person. */
  List<IssuerChange> changes(@Nullable Issuer old, Issuer next) {
    if (old == null || hasSameReach(old, next)
        || store.state().requireCluster().featureLevel() >= FeatureLevel.LASTING_BLOCKS) {
      return List.of();
    }
    ProviderBlocks blocks = new ProviderBlocks(store, registry);
    return blocks.tenantsInReach(next).flatMap(tenant -> blocks.inheritedIn(tenant, old))
        .filter(each -> !ProviderAccounts.reaches(next, each.target()) && each.blocksAnyone())
        .map(each -> "the blocks of " + nameOf(old) + " at " + nameOf(each.target())).sorted()
        .map(text -> new IssuerChange(text, true, true)).toList();
  }

  /**
   * The logins that a block in an earlier definition would cover, at those issuers that the current one does not reach.
   *
   * @param current null if the issuer is deleted
   */
  public List<IssuerScopedName> uncoveredLogins(Issuer earlier, @Nullable Issuer current, String subject) {
    if ((current != null && hasSameReach(earlier, current))
        || !registry.loadFromEntry(earlier.version()).isBlocked(subject)) {
      return List.of();
    }
    return new ProviderBlocks(store, registry).tenantsInReach(earlier).sorted()
        .flatMap(tenant -> registry.readableTenant(tenant).stream()).flatMap(tenant -> registry.list(tenant).stream())
        .filter(target -> ProviderAccounts.reaches(earlier, target)
            && (current == null || !ProviderAccounts.reaches(current, target)))
        .flatMap(target -> new ProviderAccounts(store).translate(earlier, subject, target).stream()
            .map(name -> new IssuerScopedName(target.tenant(), target.name(), name)))
        .filter(login -> !new ProviderBlocks(store, registry).isBlocked(login, false)).toList();
  }

  /** Saves the search after the usual changes, which are to roles and blocks. */
  static boolean hasSameReach(Issuer one, Issuer other) {
    return one.keys().equals(other.keys())
        && IssuerNarrowing.fixedFields(one).equals(IssuerNarrowing.fixedFields(other));
  }

  private static String nameOf(Issuer issuer) {
    return new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer();
  }
}
