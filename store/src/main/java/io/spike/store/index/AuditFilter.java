package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.projection.TenantNames;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects audit records; an empty string or 0 matches everything. Start from {@link #ALL} or {@link #SUCCESSFUL}: in the
 * constructor, two swapped strings compile and select nothing.
 *
 * @param tenant tenant number, which selects its own records and the system tenant's records about it; null for all
 *     tenants
 * @param actor SPIFFE ID of the actor, or of the certificate that presented the actor's token
 * @param path a secret's full path, or the name of a policy or tenant
 * @param prefix path prefix
 * @param operation an operation such as {@code secret get}, or its leading words
 * @param outcome {@code done}, {@code failed}, or a stable code such as {@code denied}
 * @param policy the policy that decided, as {@code name} or {@code tenant/name}, or as records print it
 * @param request request ID as sent
 * @param node the node that responded
 * @param since start time, inclusive, nanoseconds since 1970
 * @param until end time, exclusive. A count of reads matches if its span overlaps the range
 * @param from sequence of the first entry
 * @param to sequence of the last entry
 * @param caller selects records by their actor, presenter and login; null for all
 */
public record AuditFilter(@Nullable Integer tenant, String actor, String path, String prefix, String operation,
    String outcome, String policy, String request, String node, long since, long until, long from, long to,
    @Nullable Predicate<AccessRecord> caller) {

  /** Matches successful requests. */
  public static final String DONE = "done";
  /** Matches all failures, including denials. */
  public static final String FAILED = "failed";

  private static final int SYSTEM = 0;
  private static final String POLICY = "policy ";

  public static final AuditFilter ALL = new AuditFilter(null, "", "", "", "", "", "", "", "", 0, 0, 0, 0, null);
  public static final AuditFilter SUCCESSFUL = ALL.withOutcome(DONE);

  public AuditFilter inTenant(@Nullable Integer tenant) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter byActor(String actor) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter onPath(String path) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter underPrefix(String prefix) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter withOperation(String operation) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter withOutcome(String outcome) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter withPolicy(String policy) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter withRequest(String request) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter onNode(String node) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter since(long since) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter until(long until) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter from(long from) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  public AuditFilter to(long to) {
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, caller);
  }

  /** Adds a condition on the login, unless it is null. */
  public AuditFilter byLogin(@Nullable Predicate<String> login) {
    return login == null ? this : byCaller(access -> login.test(access.login()));
  }

  /** Adds a condition on the caller. */
  public AuditFilter byCaller(Predicate<AccessRecord> condition) {
    Predicate<AccessRecord> both = caller == null ? condition : caller.and(condition);
    return new AuditFilter(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, both);
  }

  boolean matchesEntry(long sequence, int entryTenant) {
    return (tenant == null || tenant == entryTenant || entryTenant == SYSTEM) && sequence >= from
        && (to == 0 || sequence <= to);
  }

  boolean matches(IndexedRecord record, TenantNames tenants) {
    var access = record.access();
    return matchesOperation(operation, access.operation()) && matchesOutcome(access.outcome())
        && matchesPolicy(record, tenants)
        && (tenant == null || tenant == record.tenant() || matchesTarget(record, tenants))
        && (actor.isEmpty() || access.isBy(actor)) && (path.isEmpty() || path.equals(access.path()))
        && access.path().startsWith(prefix) && (node.isEmpty() || node.equals(record.node()))
        && access.lastTime() >= since
        && (until == 0 || (access.isCountable() ? access.time() : access.lastTime()) < until)
        && (caller == null || caller.test(access));
  }

  /** Whether it can select a count of repeated reads. */
  public boolean maySelectCounts() {
    return matchesOperation(operation, AccessRecord.READ) && matchesOutcome("");
  }

  /** No matching record ends at or after this time; 0 for no limit. A count that begins in the range can end after it. */
  public long lastTimeLimit() {
    return until == 0 || !maySelectCounts()
        ? until
        : Math.min(until, Long.MAX_VALUE - AccessRecord.MAX_SPAN_NANOS) + AccessRecord.MAX_SPAN_NANOS;
  }

  /** Whether requests between these times lie partly outside the time range. */
  public boolean cuts(long firstTime, long lastTime) {
    return firstTime < since || (until != 0 && lastTime >= until);
  }

  private boolean matchesTarget(IndexedRecord record, TenantNames tenants) {
    return !record.targetTenant().isEmpty()
        && tenants.number(record.targetTenant()).equals(Optional.ofNullable(tenant));
  }

  /** Whether {@code pattern} is empty, or an operation's whole name or its first words. */
  public static boolean matchesOperation(String pattern, String operationName) {
    return pattern.isEmpty() || operationName.equals(pattern) || operationName.startsWith(pattern + " ");
  }

  boolean matchesOutcome(String code) {
    return switch (outcome) {
      case "" -> true;
      case DONE -> code.isEmpty();
      case FAILED -> !code.isEmpty();
      case IndexedRecord.LOST -> code.startsWith(IndexedRecord.LOST);
      default -> code.equals(outcome);
    };
  }

  private boolean matchesPolicy(IndexedRecord record, TenantNames tenants) {
    String rule = record.access().policy();
    return policy.isEmpty() || matchesRule(rule) || (record.isAllowedByPolicy() && record.policyOwner() != SYSTEM
        && matchesRule(POLICY + tenants.name(record.policyOwner()).orElse("") + "/" + rule.substring(POLICY.length())));
  }

  private boolean matchesRule(String rule) {
    return rule.equals(policy) || rule.equals(POLICY + policy) || rule.startsWith(POLICY + policy + " version ");
  }
}
