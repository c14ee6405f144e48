package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.api.audit.AuditLine;
import io.spike.identity.PeerRefusedException;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.AuditDetails.NestedAccess;
import io.spike.nexus.call.Call;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is audited about one request: for its access record, which goes to the replicated log, and for its line
 * in the audit stream on standard output. Not thread-safe.
 */
final class RequestContext {

  private static final String FALLBACK_ACTION = "fallback";
  private static final String BLOCKED_ACTION = "blocked";
  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int MIN_ERROR_STATUS = 400;

  private final RequestId id;
  private final Instant startTime;
  private final long startNanos = System.nanoTime();
  private @Nullable Access access;
  private @Nullable Operation operation;
  private String subject = "";
  private String presenter = "";
  private String rule = "";
  private String denialReason = "";
  private @Nullable Permissions permissions;
  private @Nullable Caller caller;
  private @Nullable Call call;

  RequestContext(RequestId id, Instant startTime) {
    this.id = id;
    this.startTime = startTime;
  }

  /** Records the caller and the access to be authorized. */
  void setAccess(Access requested, String presentedBy) {
    presenter = presentedBy;
    access = requested;
  }

  void setOperation(Operation matched) {
    operation = matched;
  }

  boolean maySkipResponse() {
    // A small .env file can expand to a large response.
    return operation != null && (operation.maySkipResponse() || operation == Operation.CAPABILITIES_READ);
  }

  void setSubject(String text) {
    subject = text;
  }

  /** For a request that was rejected before it had a subject. */
  void setSubjectIfAbsent(String text) {
    subject = subject.isEmpty() ? text : subject;
  }

  /** Records that the request was allowed, and by which role or policy. */
  void setAllowed(Permissions granted, Caller authorized) {
    rule = authorized.policy();
    permissions = granted;
    caller = authorized;
  }

  /** Records the reason for a denial, which the caller does not see. */
  void setDenialReason(String reason) {
    denialReason = reason;
  }

  void setCall(Call started) {
    call = started;
  }

  /** Whether the response needs an access record because no log entry covers it. */
  boolean needsAccessRecord() {
    return call == null
        ? operation != null && operation.isRecorded()
        : !call.audit().isRecordedByEntry()
            && (operation != null && operation.isRecorded() || call.audit().hasDecryptedNames());
  }

  /** The rule that allowed the response. For operations open to anyone, the service supplies it. */
  private String rule() {
    return call == null || call.audit().allowedBy().isEmpty() ? rule : call.audit().allowedBy();
  }

  private String subject() {
    return call == null || call.audit().subject().isEmpty() ? subject : call.audit().subject();
  }

  /** The access records for a response; none if the caller was denied or nothing was executed. */
  List<AccessEvent> accessEvents(HttpResponse response, Instant deadline) {
    Caller allowed = caller;
    if (permissions == null || allowed == null || response.reason() != null) {
      return List.of();
    }
    boolean isServed = response.status() < MIN_ERROR_STATUS;
    AuditDetails details = call == null ? new AuditDetails() : call.audit();
    List<AccessEvent> events = new ArrayList<>();
    for (NestedAccess each : details.nested()) {
      events.add(new AccessEvent(each.permissions(), withRule(allowed, each.rule()), each.subject(), id.value(),
          startTime, each.errorCode(), each.version(), each.resultTenant(), each.keptUntil(), deadline));
    }
    if (!details.isOnlyNested() || !isServed) {
      events.add(new AccessEvent(permissions, withRule(allowed, rule()), subject(), id.value(), startTime,
          isServed ? "" : errorCode(response), isServed ? details.versionRead() : 0, details.resultTenant(), 0,
          deadline));
    }
    return events;
  }

  private static Caller withRule(Caller caller, String rule) {
    return new Caller(caller.spiffeId(), rule, caller.address(), caller.presenter(), caller.login());
  }

  private static String errorCode(HttpResponse response) {
    return response.error() == null ? Integer.toString(response.status()) : response.error();
  }

  /** Emits the audit stream's lines for a response: one for each nested access, and then its own. */
  void emitAuditLines(String node, HttpRequest in, String target, HttpResponse response, Consumer<AuditLine> stream) {
    AuditLine own = auditLine(node, in, target, response);
    for (NestedAccess each : call == null ? List.<NestedAccess>of() : call.audit().nested()) {
      Access nested = each.permissions().access();
      ErrorCode error = each.error();
      stream.accept(new AuditLine(node, own.trail(), startTime, own.took(), own.user(), own.address(),
          nested.operation().auditName(), target, each.subject(), nested.tenant(), error == null ? OK : error.status(),
          error == null ? each.rule() : "", each.errorCode(), own.position(), presenter, own.login()));
    }
    stream.accept(own);
  }

  /** Uses Go SPIKE's wording if no operation matched. */
  private AuditLine auditLine(String node, HttpRequest in, String target, HttpResponse response) {
    boolean failed = response.status() >= MIN_ERROR_STATUS;
    String action = operation != null
        ? operation.auditName()
        : response.status() == BAD_REQUEST ? FALLBACK_ACTION : BLOCKED_ACTION;
    LogPosition position = response.position();
    return new AuditLine(node, id.value(), startTime, Duration.ofNanos(System.nanoTime() - startNanos), user(in),
        in.address(),
        action, target, subject(), access == null ? "" : access.tenant(), response.status(), failed ? "" : rule(),
        failed ? error(response) : "",
        position == null ? "" : position.toString(), presenter, access == null ? "" : access.principal().login());
  }

  /** The caller's ID, even if the request ended before authentication; none if the certificate is rejected. */
  private String user(HttpRequest in) {
    if (access != null) {
      return access.principal().toString();
    }
    try {
      return in.peer().toString();
    } catch (PeerRefusedException _) {
      return "";
    }
  }

  private String error(HttpResponse response) {
    String code = errorCode(response);
    String reason = denialReason.isEmpty() ? response.message() : denialReason;
    return reason == null ? code : code + ": " + reason;
  }
}
