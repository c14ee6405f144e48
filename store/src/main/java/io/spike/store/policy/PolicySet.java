package io.spike.store.policy;

import io.spike.store.tenant.TenantPath;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One tenant's active policies. Immutable and thread-safe. A change returns a new set, whose index is built on the
 * first decision or listing.
 *
 * <p>A policy grants its permissions on whatever it matches; there are no deny rules and no precedence. If several
 * match, the same one is always reported.
 */
public final class PolicySet {

  /** Identifies this set without keeping it reachable. */
  private final Object identity = new Object();
  private final String tenantPrefix;
  private final Map<String, ActivePolicy> byName;
  private volatile @Nullable PolicyIndex index;

  private PolicySet(String tenantPrefix, Map<String, ActivePolicy> byName) {
    this.tenantPrefix = tenantPrefix;
    this.byName = byName;
  }

  /** The policies must have distinct names; {@code tenant} is "" for the system tenant. */
  public static PolicySet of(String tenant, Collection<ActivePolicy> policies) {
    Map<String, ActivePolicy> byName = HashMap.newHashMap(policies.size());
    policies.forEach(policy -> byName.put(policy.name(), policy));
    return new PolicySet(tenant.isEmpty() ? "" : "tenants/" + tenant + "/", byName);
  }

  /** A copy with this policy added, replacing one of the same name. */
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

  /** All policies, sorted by name. */
  public List<ActivePolicy> all() {
    return index().all();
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
    if (byName.isEmpty() || !path.startsWith(tenantPrefix)) {
      return Optional.empty();
    }
    String relativePath = path.substring(tenantPrefix.length());
    for (ActivePolicy policy : index().candidates(caller, path)) {
      if (policy.permits(permission) && policy.matches(caller, path, relativePath, permission)) {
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
      if (policy.permits(permission) && policy.matchesPrefix(caller, start, start.substring(tenantPrefix.length()))) {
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
    return all().stream().flatMap(policy -> policy.findSingleMismatch(caller, path, relativePath, permission).stream()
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
