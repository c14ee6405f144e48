package io.spike.store.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;

/**
 * The active policies of all tenants, with a cache of recent decisions. Thread-safe; a reader sees each tenant's set
 * atomically.
 */
public final class ActivePolicies {

  private static final int SYSTEM = 0;
  /** Go SPIKE's limit on the length of a secret path. */
  private static final int MAX_PATH = 500;
  /** Size of the decision cache, shared by all tenants; a power of two. */
  private static final int CACHE_SIZE = 1 << 14;

  private final Map<Integer, PolicySet> sets = new ConcurrentHashMap<>();
  private final AtomicReferenceArray<CachedDecision> cache = new AtomicReferenceArray<>(CACHE_SIZE);

  private record CachedDecision(Object setIdentity, String caller, String path, Permission permission,
      Optional<ActivePolicy> outcome) {

    private boolean matches(PolicySet set, String otherCaller, String otherPath, Permission otherPermission) {
      return setIdentity == set.identity() && permission == otherPermission && caller.equals(otherCaller)
          && path.equals(otherPath);
    }
  }

  /** Replaces the set of a tenant. */
  public void set(int tenant, PolicySet set) {
    sets.put(tenant, set);
  }

  public void remove(int tenant) {
    sets.remove(tenant);
  }

  /** The first end of any policy after this time; {@link Long#MAX_VALUE} if there is none. */
  public long nextEndAfter(long time) {
    return sets.values().stream().mapToLong(set -> set.nextEndAfter(time)).min().orElse(Long.MAX_VALUE);
  }

  /** A tenant's policy set, without a time; empty if none was ever set. */
  public PolicySet of(int tenant, String name) {
    PolicySet set = sets.get(tenant);
    return set == null ? PolicySet.of(name, List.of()) : set;
  }

  /**
   * The policy that allows the request, from the system tenant or the path's tenant.
   *
   * @param caller SPIFFE ID
   * @param path full path as the caller sent it
   * @param tenant the path's tenant
   * @param now see {@link PolicySet#at}
   */
  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, int tenant, Permission permission,
      LongSupplier now) {
    if (path.length() > MAX_PATH) {
      return Optional.empty();
    }
    Optional<ActivePolicy> system = decide(SYSTEM, caller, path, permission, now);
    return system.isPresent() || tenant == SYSTEM ? system : decide(tenant, caller, path, permission, now);
  }

  private Optional<ActivePolicy> decide(int tenant, String caller, String path, Permission permission,
      LongSupplier now) {
    PolicySet untimed = sets.get(tenant);
    if (untimed == null) {
      return Optional.empty();
    }
    PolicySet set = untimed.at(now);
    // The text can have tens of kilobytes, which the cache would keep for each path.
    if (GroupMember.isGroupMember(caller)) {
      return set.findAllowingPolicy(caller, path, permission);
    }
    int slot = (31 * (31 * caller.hashCode() + path.hashCode()) + permission.code()) * 0x9E3779B1 >>> 18;
    CachedDecision cached = cache.get(slot);
    if (cached != null && cached.matches(set, caller, path, permission)) {
      return cached.outcome;
    }
    Optional<ActivePolicy> outcome = set.findAllowingPolicy(caller, path, permission);
    cache.set(slot, new CachedDecision(set.identity(), caller, path, permission, outcome));
    return outcome;
  }
}
