package io.spike.nexus.inspect.access;

import io.spike.nexus.access.Operation;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexedRecord;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.GroupMember;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.TenantSetting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the policy that allowed a recorded request. A record has the policy's name and version, which a policy of the
 * system tenant and one of the record's tenant may share. Not thread-safe.
 */
public final class AllowingPolicyFinder {

  private static final int SYSTEM = 0;
  private static final Pattern POLICY_RULE = Pattern.compile("policy (.+) version (\\d{1,18})", Pattern.DOTALL);

  private final EventStore store;
  private final Map<Rule, Optional<PolicySet>> policyCache = new HashMap<>();

  private record Rule(int tenant, String text) {}

  public AllowingPolicyFinder(EventStore store) {
    this.store = store;
  }

  public static AuditIndex.PolicyOwners policyOwners(EventStore store) {
    return () -> new AllowingPolicyFinder(store)::findOwningTenant;
  }

  /** The policy that allowed an indexed record; empty if a role did. */
  public Optional<ActivePolicy> findPolicy(IndexedRecord record) {
    return singlePolicy(record.policyOwner(), record).map(set -> set.all().getFirst());
  }

  private int findOwningTenant(IndexedRecord record) {
    int tenant = record.tenant() != SYSTEM
        ? record.tenant()
        : store.tenants().number(record.targetTenant()).orElse(SYSTEM);
    Optional<PolicySet> system = tenant == SYSTEM ? Optional.empty() : singlePolicy(SYSTEM, record);
    if (system.isEmpty()) {
      return tenant;
    }
    boolean allowedByTenantPolicy = singlePolicy(tenant, record).filter(own -> allows(own, record.access()))
        .isPresent();
    return allowedByTenantPolicy && !(allows(system.get(), record.access())
        && wasSystemPolicyInEffect(system.get().all().getFirst(), tenant, record))
            ? tenant
            : SYSTEM;
  }

  /** The system tenant's policies are checked first, except in a tenant that is closed to operators. */
  private boolean wasSystemPolicyInEffect(ActivePolicy system, int tenant, IndexedRecord record) {
    long sequence = record.position().sequence();
    return store.history().asOf(sequence).policy(SYSTEM, system.name())
        .filter(policyAtTheTime -> policyAtTheTime.version() == system.version())
        .isPresent()
        && Optional.ofNullable(store.state().tenants().get(tenant)).filter(current -> PastSetting
            .of(current, TenantSetting.CLOSED_TO_OPERATOR, sequence, store.log()::requireEntry).value() != 0).isEmpty();
  }

  private Optional<PolicySet> singlePolicy(int tenant, IndexedRecord record) {
    return policyCache.computeIfAbsent(new Rule(tenant, record.access().policy()), rule -> {
      Matcher parts = POLICY_RULE.matcher(rule.text);
      return parts.matches() && store.keys().isTenantLoaded(tenant)
          ? store.policies().version(tenant, parts.group(1), Long.parseLong(parts.group(2)), store.state().sequence())
              .map(policy -> PolicySet.of(store.tenants().name(tenant).orElse(""), List.of(policy)))
          : Optional.empty();
    });
  }

  private static boolean allows(PolicySet singlePolicy, AccessRecord access) {
    Optional<Permission> permission = Operation.permission(access.operation());
    PolicyText text = singlePolicy.all().getFirst().text();
    // A record has no groups, so any login counts as a member.
    String group = text.period().requiredGroup();
    String id = group.isEmpty() ? access.actor() : GroupMember.of(access.actor(), List.of(group));
    String grantee = text.isForGroup() && !access.login().isEmpty() ? text.spiffeIdPattern() : id;
    // A listing records its prefix, and is allowed name by name.
    return (permission.isPresent() && !access.operation().equals(Operation.SECRET_LIST.auditName()))
        ? singlePolicy.findAllowingPolicy(grantee, authorizedPath(access), permission.get()).isPresent()
        : Stream.of(Permission.LIST, Permission.METADATA).anyMatch(
            each -> singlePolicy.allowsAnyPathUnder(grantee,
                access.path().substring(0, access.path().lastIndexOf('/') + 1), each));
  }

  /** Operations on policies record the policy's name, and are all authorized by one reserved path. */
  static String authorizedPath(AccessRecord access) {
    return access.operation().startsWith("policy ") ? ReservedPaths.ACL : access.path();
  }
}
