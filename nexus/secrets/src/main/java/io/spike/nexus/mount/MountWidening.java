package io.spike.nexus.mount;

import io.spike.api.Mount;
import io.spike.api.MountAccess;
import io.spike.api.MountType;
import io.spike.api.secret.TransitPaths;
import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternReach;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether a new or changed mount alias widens access. A new mount in Vault starts without any, whereas an alias
 * is open to every policy that matches its folder.
 */
public final class MountWidening {
  private static final int SYSTEM = 0;

  private MountWidening() {}

  /**
   * Needs the tenant's keys, if the tenant exists.
   *
   * @param before the tenant's aliases without the change
   */
  static MountAccess evaluate(EventStore store, Principal caller, String tenant, MountTable before, Mount alias) {
    if (hasSameTarget(before, alias)) {
      return MountAccess.UNCHANGED;
    }
    Function<Integer, List<String>> policiesOf = owner -> store.policies().activePolicies(owner).all().stream()
        .filter(policy -> reaches(policy, tenant, alias)).map(ActivePolicy::name).toList();
    Optional<Integer> number = store.tenants().number(tenant);
    List<String> own = number.map(policiesOf).orElse(List.of());
    List<String> system = hasSystemPolicies(store, tenant) ? policiesOf.apply(SYSTEM) : List.of();
    boolean seesSystem = caller.has(Role.SUPERUSER);
    // Without its alias, not even an administrator can use the keys of a transit mount.
    return new MountAccess(alias.type() == MountType.TRANSIT || !own.isEmpty() || !system.isEmpty(), own,
        seesSystem ? system : List.of(), !seesSystem && !system.isEmpty());
  }

  /** Whether system policies apply in the tenant, besides its own. */
  static boolean hasSystemPolicies(EventStore store, String tenant) {
    return !tenant.isEmpty() && store.tenants().number(tenant)
        .filter(number -> OperatorLockout.isClosedToOperators(store.state(), number)).isEmpty();
  }

  /** Whether a policy that applies in the tenant grants anything behind the alias; true if that is undecidable. */
  public static boolean reaches(ActivePolicy policy, String tenant, Mount alias) {
    if (alias.type() == MountType.TRANSIT) {
      return policy.text().grantsTransit()
          && policy.reaches(new TenantPath(tenant, TransitPaths.MOUNTED_PREFIX + alias.path()));
    }
    return policy.text().permissions().stream().anyMatch(permission -> permission != Permission.EXECUTE)
        && !(tenant.isEmpty() && policy.pathPrefix().startsWith(PatternReach.TENANTS))
        && policy.reaches(new TenantPath(tenant, alias.folder()));
  }

  static boolean hasSameTarget(MountTable before, Mount alias) {
    Mount old = before.aliases().get(alias.path());
    if (old == null) {
      return alias.path().equals(MountRules.DEFAULT_MOUNT) && alias.folder().isEmpty();
    }
    return old.folder().equals(alias.folder())
        && (old.type() == MountType.TRANSIT) == (alias.type() == MountType.TRANSIT);
  }
}
