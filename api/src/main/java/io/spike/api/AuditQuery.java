package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An audit query: {@code POST /v1/audit/query}, which returns an {@link AuditPage}. An empty string, 0 or null means no
 * filter.
 *
 * @param tenant the tenant's name; null for all that the caller may see, empty for the system tenant
 * @param actor a SPIFFE ID, or a subject as in {@link ResolveSubjectRequest}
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
    return toBuilder().login(pattern).build();
  }

  /** Returns this query continued at a page's cursor. */
  public AuditQuery after(String next) {
    return toBuilder().after(next).build();
  }

  /** Returns a builder that starts without filters. */
  public static Builder builder() {
    return EVERYTHING.toBuilder();
  }

  /** Returns a builder that starts with these values. */
  public Builder toBuilder() {
    return new Builder(this);
  }

  /** Sets the components of an {@link AuditQuery} by name. Not thread-safe. */
  public static final class Builder {
    private @Nullable String tenant;
    private String actor;
    private String path;
    private String prefix;
    private String operation;
    private String outcome;
    private String policy;
    private String request;
    private String node;
    private @Nullable Instant since;
    private @Nullable Instant until;
    private long from;
    private long to;
    private String after;
    private long limit;
    private String groupBy;
    private String login;
    private boolean hideOwnLookups;

    private Builder(AuditQuery base) {
      tenant = base.tenant;
      actor = base.actor;
      path = base.path;
      prefix = base.prefix;
      operation = base.operation;
      outcome = base.outcome;
      policy = base.policy;
      request = base.request;
      node = base.node;
      since = base.since;
      until = base.until;
      from = base.from;
      to = base.to;
      after = base.after;
      limit = base.limit;
      groupBy = base.groupBy;
      login = base.login;
      hideOwnLookups = base.hideOwnLookups;
    }

    public Builder tenant(@Nullable String tenant) {
      this.tenant = tenant;
      return this;
    }

    public Builder actor(String actor) {
      this.actor = actor;
      return this;
    }

    public Builder path(String path) {
      this.path = path;
      return this;
    }

    public Builder prefix(String prefix) {
      this.prefix = prefix;
      return this;
    }

    public Builder operation(String operation) {
      this.operation = operation;
      return this;
    }

    public Builder outcome(String outcome) {
      this.outcome = outcome;
      return this;
    }

    public Builder policy(String policy) {
      this.policy = policy;
      return this;
    }

    public Builder request(String request) {
      this.request = request;
      return this;
    }

    public Builder node(String node) {
      this.node = node;
      return this;
    }

    public Builder since(@Nullable Instant since) {
      this.since = since;
      return this;
    }

    public Builder until(@Nullable Instant until) {
      this.until = until;
      return this;
    }

    public Builder from(long from) {
      this.from = from;
      return this;
    }

    public Builder to(long to) {
      this.to = to;
      return this;
    }

    public Builder after(String after) {
      this.after = after;
      return this;
    }

    public Builder limit(long limit) {
      this.limit = limit;
      return this;
    }

    public Builder groupBy(String groupBy) {
      this.groupBy = groupBy;
      return this;
    }

    public Builder login(String login) {
      this.login = login;
      return this;
    }

    public Builder hideOwnLookups(boolean hideOwnLookups) {
      this.hideOwnLookups = hideOwnLookups;
      return this;
    }

    public AuditQuery build() {
      return new AuditQuery(tenant, actor, path, prefix, operation, outcome, policy, request, node, since, until, from,
          to, after, limit, groupBy, login, hideOwnLookups);
    }
  }
}
