package io.spike.nexus.inspect.query;

import io.spike.api.AuditQuery;
import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.SecretUsesRequest;
import io.spike.api.secret.Validation;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Operation;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.OperationNames;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects audit filters that no record can match: their empty result would read as "nothing happened". */
public final class AuditQueryValidator {

  /** Longer than any login; bounds the work per record. */
  private static final int MAX_LOGIN_PATTERN = 512;
  private static final List<String> OUTCOMES = Stream.concat(
      Stream.of(AuditFilter.DONE, AuditFilter.FAILED, IndexedRecord.DENIED, IndexedRecord.MISSING, IndexedRecord.LOST),
      Stream.of(ErrorCode.values()).map(ErrorCode::wire)).toList();
  private static final List<String> OPERATIONS = Stream.of(Stream.of(Operation.values()).map(Operation::auditName),
      OperationNames.all().stream(), Stream.of(IndexedRecord.GAP, IndexedRecord.OVERFLOW)).flatMap(words -> words)
      .distinct()
      .sorted().toList();

  private AuditQueryValidator() {}

  /** Why a query is rejected; null if it is valid. */
  public static @Nullable String validationError(AuditQuery query) {
    return firstError(pagingError(query), rangeError(query.from(), query.to()),
        timeRangeError(query.since(), query.until()),
        actorError(query.actor()), loginError(query.login()), outcomeError(query.outcome()),
        operationError(query.operation()),
        pathAndTenantError(query),
        query.request().isEmpty() ? null : Validation.requestId(query.request()));
  }

  /** The same for a usage query. */
  public static @Nullable String validationError(SecretUsesRequest request) {
    return firstError(request.path().isEmpty() ? null : SecretPaths.validationError(request.path()),
        actorError(request.actor()), loginError(request.login()),
        request.login().isEmpty() || (request.path().isEmpty() && request.actor().isEmpty())
            ? null
            : "login cannot be combined with path or actor",
        request.asCurrent() < 0 || (request.asCurrent() > 0 && request.path().isEmpty())
            ? "asCurrent must be a version number, and requires a path"
            : null,
        withinError(request), timeRangeError(request.since(), request.until()));
  }

  private static @Nullable String withinError(SecretUsesRequest request) {
    if (request.within().size() > SecretUsesRequest.MAX_WITHIN || request.within().contains("")) {
      return "within must have at most " + SecretUsesRequest.MAX_WITHIN + " paths, none of them empty";
    }
    return request.within().isEmpty() || (request.path() + request.actor() + request.login()).isEmpty()
        ? null
        : "within cannot be combined with path, actor or login";
  }

  private static @Nullable String rangeError(long from, long to) {
    if (from < 0 || to < 0) {
      return (from < 0 ? "from" : "to") + " must not be negative";
    }
    return to > 0 && from > to ? "from (" + from + ") must not be after to (" + to + ")" : null;
  }

  private static @Nullable String firstError(@Nullable String... errors) {
    return Stream.of(errors).filter(Objects::nonNull).findFirst().orElse(null);
  }

  private static @Nullable String pagingError(AuditQuery query) {
    if (query.limit() < 0 || query.limit() > Limits.MAX_AUDIT_RECORDS) {
      return "limit must be at most " + Limits.MAX_AUDIT_RECORDS + ", not " + query.limit();
    }
    return query.groupBy().isEmpty() || AuditQuery.GROUPS.contains(query.groupBy())
        ? null
        : "groupBy must be one of " + String.join(", ", AuditQuery.GROUPS);
  }

  private static @Nullable String timeRangeError(@Nullable Instant since, @Nullable Instant until) {
    if (until != null && !until.isAfter(Instant.EPOCH)) {
      return "until must be after " + Instant.EPOCH;
    }
    return since != null && until != null && !since.isBefore(until) ? "since must be before until" : null;
  }

  private static @Nullable String actorError(String actor) {
    if (ActorFilter.isSubject(actor)) {
      return actor.length() > MAX_LOGIN_PATTERN ? "actor must be at most " + MAX_LOGIN_PATTERN + " characters" : null;
    }
    try {
      if (!actor.isEmpty()) {
        SpiffeId.parse(actor);
      }
      return null;
    } catch (IllegalArgumentException e) {
      return "actor must be a SPIFFE ID: " + e.getMessage();
    }
  }

  private static @Nullable String loginError(String pattern) {
    if (pattern.length() > MAX_LOGIN_PATTERN) {
      return "login must be at most " + MAX_LOGIN_PATTERN + " characters";
    }
    return pattern.isEmpty() || pattern.contains(":") || pattern.contains("*")
        ? null
        : "login must be ISSUER:SUBJECT; use 'ISSUER:*' or '*:SUBJECT' to match only one of them";
  }

  /** A failure without an error code is recorded with its HTTP status. */
  private static @Nullable String outcomeError(String outcome) {
    return outcome.isEmpty() || OUTCOMES.contains(outcome) || outcome.matches("[45][0-9][0-9]")
        ? null
        : "outcome must be one of " + String.join(", ", OUTCOMES) + ", or an HTTP error status";
  }

  private static @Nullable String operationError(String operation) {
    if (OPERATIONS.stream().anyMatch(word -> AuditFilter.matchesOperation(operation, word))) {
      return null;
    }
    String group = operation.split(" ", 2)[0] + " ";
    List<String> similarOperations = OPERATIONS.stream().filter(word -> word.startsWith(group)).toList();
    return similarOperations.isEmpty()
        ? "operation must begin with one of "
            + String.join(", ", OPERATIONS.stream().map(word -> word.split(" ", 2)[0]).distinct().toList())
        : "operation must be one of " + String.join(", ", similarOperations);
  }

  private static @Nullable String pathAndTenantError(AuditQuery query) {
    if (!query.path().isEmpty() && !query.path().startsWith(query.prefix())) {
      return "path must start with prefix when both are given";
    }
    String tenant = query.tenant();
    String tenantInPath = TenantPath.tenantOfPrefix(query.path().isEmpty() ? query.prefix() : query.path());
    return tenant == null || tenant.isEmpty() || tenantInPath.isEmpty() || tenantInPath.equals(tenant)
        ? null
        : "the path belongs to tenant " + tenantInPath + ", not to the requested tenant";
  }
}
