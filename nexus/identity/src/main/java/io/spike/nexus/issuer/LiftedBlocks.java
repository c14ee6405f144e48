package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerWarning;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.store.EventStore;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the inherited blocks that end when an issuer's provider, keys or client change. Authorizes nothing. Thread-safe. */
public final class LiftedBlocks {
  private final EventStore store;
  private final IssuerRegistry registry;

  LiftedBlocks(EventStore store, IssuerRegistry registry) {
    this.store = store;
    this.registry = registry;
  }

  /** What {@code next} lifts if it replaces the definition as of the entry at {@code upTo}. Names no person. */
  List<IssuerChange> changes(Issuer next, long upTo) {
    TrustedIssuer old = registry.findReadable(next.tenant(), next.name(), upTo).orElse(null);
    if (old == null || hasSameReach(old.definition(), next)) {
      return List.of();
    }
    Stream<InheritedBlocks> asTarget = old.inheritedBlocks().stream()
        .filter(each -> !ProviderAccounts.reaches(each.source().definition(), next));
    Stream<InheritedBlocks> asSource = new ProviderBlocks(store, registry).tenantsInReach(next)
        .flatMap(tenant -> registry.listReadable(tenant, upTo).stream())
        .flatMap(issuer -> issuer.inheritedBlocks().stream())
        .filter(each -> each.isFrom(old.definition()) && !ProviderAccounts.reaches(next, each.target()));
    return Stream.concat(asTarget, asSource).filter(InheritedBlocks::blocksAnyone)
        .map(each -> "the blocks of " + nameOf(each.source().definition()) + " at " + nameOf(each.target())).sorted()
        .map(text -> new IssuerChange(text, true, true)).toList();
  }

  List<IssuerWarning> warnings(Issuer next, long upTo) {
    return changes(next, upTo).stream()
        .map(change -> new IssuerWarning(next.name(), IssuerWarning.BLOCKS_LIFTED, "this change lifts " + change.text()
            + ", so blocked people can log in and use their earlier tokens there; give both issuers the same provider"
            + " and keys, or block those people there too"))
        .toList();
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
        .toList();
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
