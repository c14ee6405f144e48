package io.spike.store.policy;

import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * One tenant's active policies. Immutable and thread-safe. A change returns a new set, whose index is built on the
 * first decision or listing.
 *
 * <p>A policy grants its permissions on whatever it matches; there are no deny rules and no precedence. If several
 * match, the same one is always reported.
 *
 * <p>A set decides {@linkplain #at at a time}. Until it is given one, it finds what its policies allowed before they
 * ended, which is only for reports.
 */
public final class PolicySet {

  private static final int UNTIMED = -1;

  /** Identifies this set without keeping it reachable. */
  private final Object identity = new Object();
  private final String tenantPrefix;
  private final Map<String, ActivePolicy> byName;
  /** The distinct ends of the policies, in ascending order. */
  private final long[] ends;
  /** How many of the ends have passed, or {@link #UNTIMED}. */
  private final int passedEnds;
  private volatile @Nullable PolicyIndex index;
  private volatile @Nullable PolicySet lastTimed;

  private PolicySet(String tenantPrefix, Map<String, ActivePolicy> byName) {
    this.tenantPrefix = tenantPrefix;
    this.byName = byName;
    this.ends = byName.values().stream().mapToLong(policy -> policy.text().period().endNanos())
        .filter(end -> end != Long.MAX_VALUE).sorted().distinct().toArray();
    this.passedEnds = UNTIMED;
  }

  private PolicySet(PolicySet original, int passedEnds) {
    this.tenantPrefix = original.tenantPrefix;
    this.byName = original.byName;
    this.ends = original.ends;
    this.passedEnds = passedEnds;
    this.index = original.index;
  }

  /**
   * The same policies, deciding at a time. Until the next end, this returns the same set, so that decisions stay cached.
   *
   * @param time nanoseconds since 1970; not called if no policy has an end
   */
  public PolicySet at(LongSupplier time) {
    if (ends.length == 0) {
      return this;
    }
    int passed = countEndsUpTo(time.getAsLong());
    PolicySet timed = lastTimed;
    if (timed == null || timed.passedEnds != passed) {
      timed = new PolicySet(timed == null ? this : timed, passed);
      lastTimed = timed;
    }
    return timed;
  }

  private int countEndsUpTo(long time) {
    int found = Arrays.binarySearch(ends, time);
    return found < 0 ? -found - 1 : found + 1;
  }

  /** The first end of a policy after this time; {@link Long#MAX_VALUE} if there is none. */
  long nextEndAfter(long time) {
    int passed = countEndsUpTo(time);
    return passed == ends.length ? Long.MAX_VALUE : ends[passed];
  }

  /** Whether one of its policies gives access. */
  public PolicyState stateOf(ActivePolicy policy) {
    PolicyPeriod period = policy.text().period();
    if (passedEnds > 0 && period.endNanos() <= ends[passedEnds - 1]) {
      return PolicyState.EXPIRED;
    }
    PolicyPeriod.Source source = period.source();
    if (source != null && passedEnds != UNTIMED
        && policy(source.name()).filter(onDemand -> onDemand.version() == source.version()).isEmpty()) {
      return PolicyState.WITHDRAWN;
    }
    return period.isOnDemand() ? PolicyState.ON_DEMAND : PolicyState.IN_FORCE;
  }

  boolean grants(ActivePolicy policy, Permission permission) {
    return policy.permits(permission) && stateOf(policy) == PolicyState.IN_FORCE;
  }

  /** The policies must have distinct names; {@code tenant} is "" for the system tenant. */
  public static PolicySet of(String tenant, Collection<ActivePolicy> policies) {
    Map<String, ActivePolicy> byName = HashMap.newHashMap(policies.size());
    policies.forEach(policy -> byName.put(policy.name(), policy));
    return new PolicySet(tenant.isEmpty() ? "" : "tenants/" + tenant + "/", byName);
  }

  /** A copy with this policy added, replacing one of the same name. Like the other copies, it has no time. */
  public PolicySet with(ActivePolicy policy) {
    return with(List.of(policy));
  }

  /** A copy with these policies added, replacing those of the same names. */
  public PolicySet with(Collection<ActivePolicy> policies) {
    Map<String, ActivePolicy> next = new HashMap<>(byName);
    policies.forEach(policy -> next.put(policy.name(), policy));
    return new PolicySet(tenantPrefix, next);
  }

  public PolicySet without(String name) {
    Map<String, ActivePolicy> next = new HashMap<>(byName);
    next.remove(name);
    return new PolicySet(tenantPrefix, next);
  }

  public Optional<ActivePolicy> policy(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** All policies, sorted by name, whatever their {@linkplain #stateOf state}. */
  public List<ActivePolicy> all() {
    return index().all();
  }

  /** Those that administrators wrote, which excludes the access that grantees have started. */
  public static List<ActivePolicy> withoutStarts(List<ActivePolicy> policies) {
    return policies.stream().filter(policy -> !policy.text().period().isStarted()).toList();
  }

  /** The name of their tenant; empty for the system tenant. */
  public String tenant() {
    return TenantPath.tenantOfPrefix(tenantPrefix);
  }

  /** Whether they are the system tenant's, which are not confined to its own secrets. */
  boolean isSystem() {
    return tenantPrefix.isEmpty();
  }

  public int size() {
    return byName.size();
  }

  /**
   * The policy that allows the request; empty if none does.
   *
   * @param caller SPIFFE ID
   * @param path full path; for a tenant's set, a path in that tenant
   */
  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission) {
    return findPolicy(PolicyState.IN_FORCE, caller, path, permission);
  }

  /** A policy from which the caller can start access that allows the request. For reports. */
  public Optional<ActivePolicy> findOnDemandPolicy(String caller, String path, Permission permission) {
    return findPolicy(PolicyState.ON_DEMAND, caller, path, permission);
  }

  /** The policies from which the caller can start access. */
  public List<ActivePolicy> onDemandPoliciesOf(String caller) {
    return byName.isEmpty()
        ? List.of()
        : StreamSupport.stream(index().candidates(caller).spliterator(), false)
            .filter(policy -> stateOf(policy) == PolicyState.ON_DEMAND && policy.matchesCaller(caller)).toList();
  }

  private Optional<ActivePolicy> findPolicy(PolicyState state, String caller, String path, Permission permission) {
    if (byName.isEmpty() || !path.startsWith(tenantPrefix)) {
      return Optional.empty();
    }
    String relativePath = path.substring(tenantPrefix.length());
    for (ActivePolicy policy : index().candidates(caller, path)) {
      if (policy.permits(permission) && stateOf(policy) == state
          && policy.matches(caller, path, relativePath, permission)) {
        return Optional.of(policy);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether any policy grants the permission at or below {@code location}, a secret or folder path. Also true if that
   * is undecidable.
   *
   * @param location empty for everywhere
   */
  public boolean allowsAnyPathUnder(String caller, String location, Permission permission) {
    if (byName.isEmpty()) {
      return false;
    }
    if (findAllowingPolicy(caller, location, permission).isPresent()) {
      return true;
    }
    String folder = location.isEmpty() || location.endsWith("/") ? location : location + "/";
    if (!folder.startsWith(tenantPrefix) && !tenantPrefix.startsWith(folder)) {
      return false;
    }
    String start = folder.length() > tenantPrefix.length() ? folder : tenantPrefix;
    for (ActivePolicy policy : index().candidates(caller)) {
      if (grants(policy, permission) && policy.matchesPrefix(caller, start, start.substring(tenantPrefix.length()))) {
        return true;
      }
    }
    return false;
  }

  /** The policies that miss by one condition, sorted by name. */
  List<Explanation.NearMiss> nearMisses(String caller, String path, Permission permission) {
    if (!path.startsWith(tenantPrefix)) {
      return List.of();
    }
    String relativePath = path.substring(tenantPrefix.length());
    return all().stream().flatMap(policy -> policy
        .findSingleMismatch(caller, path, relativePath, permission, stateOf(policy)).stream()
        .map(missing -> new Explanation.NearMiss(policy, missing))).toList();
  }

  /**
   * Another policy that provably allows everything that this one does. Of two equivalent policies, the one whose name
   * sorts first covers the other.
   */
  Optional<ActivePolicy> findCoveringPolicy(ActivePolicy policy) {
    // A covering policy's prefix is a prefix of this one's.
    String path = policy.text().form() == PatternForm.FULL ? policy.pathPrefix() : tenantPrefix + policy.pathPrefix();
    for (ActivePolicy other : index().candidates(policy.callerPrefix(), path)) {
      if (!other.name().equals(policy.name()) && other.covers(policy)
          && (!policy.covers(other) || other.name().compareTo(policy.name()) < 0)) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  Object identity() {
    return identity;
  }

  private PolicyIndex index() {
    PolicyIndex built = index;
    if (built == null) {
      built = new PolicyIndex(byName.values().stream().sorted(Comparator.comparing(ActivePolicy::name)).toList(),
          tenantPrefix);
      index = built;
    }
    return built;
  }
}
