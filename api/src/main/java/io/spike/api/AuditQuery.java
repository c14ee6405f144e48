package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An audit query: {@code POST /v1/audit/query}, which returns an {@link AuditPage}. An empty string, 0 or null means no
 * filter.
 *
 * @param tenant the tenant's name; null for all that the caller may see, empty for the system tenant
 * @param actor a SPIFFE ID
 * @param path a secret's path as commands take it, or the name of a policy or tenant
 * @param prefix a prefix of such paths
 * @param operation such as {@code secret get}, or {@code secret} for all secret operations
 * @param outcome {@code done}, {@code failed}, {@code denied}, or another stable code
 * @param policy the name of the policy that decided
 * @param request a request ID
 * @param node the responding node
 * @param since the start time, inclusive
 * @param until the end time, exclusive
 * @param from the first sequence number
 * @param to the last sequence number
 * @param after {@code next} of the previous page
 * @param limit the page size; at most, and for 0, {@link Limits#MAX_AUDIT_RECORDS}
 * @param groupBy one of {@link #GROUPS}, to count records instead of listing them
 * @param login the caller's {@code ISSUER:SUBJECT}, in which {@code *} matches any text
 * @param hideOwnLookups whether to omit the caller's own successful listings, metadata reads and audit queries, made
 *     with the same login from the same address. Never omits a read of a value or a change
 */
@Json
@OmitEmpty
public record AuditQuery(@Nullable String tenant, String actor, String path, String prefix, String operation,
    String outcome, String policy, String request, String node, @Nullable Instant since, @Nullable Instant until,
    long from, long to, String after, @JsonField(min = 0, max = Limits.MAX_AUDIT_RECORDS) long limit,
    @JsonField(oneOf = {
        "", "all", "actor", "login", "path", "tenant", "operation", "outcome", "policy", "node", "day",
        "hour", "minute"}) String groupBy,
    String login, boolean hideOwnLookups) {

  /** Counts all records as one group. */
  public static final String ALL = "all";
  /** The fields that records can be grouped by. */
  public static final List<String> GROUPS = List.of(ALL, "actor", "login", "path", "tenant", "operation",
      "outcome", "policy", "node", "day", "hour", "minute");

  /** Everything, newest first. */
  public static final AuditQuery EVERYTHING = new AuditQuery(null, "", "", "", "", "", "", "", "", null, null, 0, 0, "",
      0, "");

  /** Includes the caller's own lookups. */
  public AuditQuery(@Nullable String tenant, String actor, String path, String prefix, String operation,
      String outcome, String policy, String request, String node, @Nullable Instant since, @Nullable Instant until,
      long from, long to, String after, long limit, String groupBy, String login) {
    this(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from, to, after, limit,
        groupBy, login, false);
  }

  /** Without a login filter. */
  public AuditQuery(@Nullable String tenant, String actor, String path, String prefix, String operation,
      String outcome, String policy, String request, String node, @Nullable Instant since, @Nullable Instant until,
      long from, long to, String after, long limit, String groupBy) {
    this(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from, to, after, limit,
        groupBy, "");
  }

  /** Returns this query restricted to the logins that match a {@linkplain LoginPattern pattern}. */
  public AuditQuery withLogin(String pattern) {
    return new AuditQuery(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, after, limit, groupBy, pattern, hideOwnLookups);
  }

  /** Returns this query continued at a page's cursor. */
  public AuditQuery after(String next) {
    return new AuditQuery(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, next, limit, groupBy, login, hideOwnLookups);
  }
}
