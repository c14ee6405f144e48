package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/query}, answered by an {@link AuditPage}: what the log tells of who did what. An empty text, 0 or null asks for
 * nothing in particular.
 *
 * @param tenant name; null for all that the caller may see, empty for the system tenant
 * @param actor SPIFFE ID
 * @param path of a secret as commands take it, or the name of a policy or tenant
 * @param prefix of such paths
 * @param operation such as {@code secret get}, or {@code secret} for all of those
 * @param outcome {@code done}, {@code failed}, {@code denied}, or another stable code
 * @param policy name of the policy that decided
 * @param request id
 * @param node that answered
 * @param since time of the oldest
 * @param until time behind the newest
 * @param from sequence of the first entry
 * @param to sequence of the last entry
 * @param after the {@code next} of the page before
 * @param limit of the page, at most {@link Limits#MAX_AUDIT_RECORDS}; 0 for that
 * @param groupBy has answers counted instead: one of {@link #GROUPS}
 */
@Json
@OmitEmpty
public record AuditQuery(@Nullable String tenant, String actor, String path, String prefix, String operation,
    String outcome, String policy, String request, String node, @Nullable Instant since, @Nullable Instant until,
    long from, long to, String after, @JsonField(min = 0, max = Limits.MAX_AUDIT_RECORDS) long limit,
    @JsonField(oneOf = {
        "", "all", "actor", "path", "tenant", "operation", "outcome", "policy", "node", "day",
        "hour"}) String groupBy) {

  /** Counts all together. */
  public static final String ALL = "all";
  /** What answers can be counted by. */
  public static final List<String> GROUPS = List.of(ALL, "actor", "path", "tenant", "operation",
      "outcome", "policy", "node", "day", "hour");

  /** Everything, newest first. */
  public static final AuditQuery EVERYTHING = new AuditQuery(null, "", "", "", "", "", "", "", "", null, null, 0, 0, "",
      0, "");

  /** The same from where a page ended. */
  public AuditQuery after(String next) {
    return new AuditQuery(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
        to, next, limit, groupBy);
  }
}
