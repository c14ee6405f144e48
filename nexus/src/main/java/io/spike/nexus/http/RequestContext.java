package io.spike.nexus.http;

import io.spike.api.AuditLine;
import io.spike.identity.PeerRefusedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.call.Call;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects facts about one request for the access record and the audit stream. Not thread-safe. */
final class RequestContext {

  private static final String FALLBACK = "fallback";
  private static final String BLOCKED = "blocked";
  private static final int BAD_REQUEST = 400;
  private static final int FIRST_ERROR = 400;

  private final RequestId id;
  private final Instant begun = Instant.now();
  private final long from = System.nanoTime();
  private @Nullable Access access;
  private @Nullable Operation operation;
  private String subject = "";
  private String presenter = "";
  private String rule = "";
  private String denial = "";
  private @Nullable Permissions permissions;
  private @Nullable Caller caller;
  private @Nullable Call call;

  RequestContext(RequestId id) {
    this.id = id;
  }

  /** Records the caller and the access to be authorized. */
  void judges(Access asked, String presentedBy) {
    presenter = presentedBy;
    access = asked;
  }

  void asks(Operation what) {
    operation = what;
  }

  boolean maySkipResponse() {
    return operation != null && operation.maySkipResponse();
  }

  void about(String what) {
    subject = what;
  }

  /** For a request that was rejected before it had a subject. */
  void aboutUnlessKnown(String what) {
    subject = subject.isEmpty() ? what : subject;
  }

  /** Records that the request was allowed, and by which role or policy. */
  void allowed(Permissions asked, Caller authorized) {
    rule = authorized.policy();
    permissions = asked;
    caller = authorized;
  }

  /** Records the reason for a denial, which the caller does not see. */
  void deniedBecause(String why) {
    denial = why;
  }

  void goesOnAs(Call made) {
    call = made;
  }

  /** Whether the response needs an access record because no log entry covers it. */
  boolean areForTheLog() {
    return call == null
        ? operation != null && operation.isRecorded()
        : !call.audit().isRecordedByEntry() && (operation != null && operation.isRecorded() || call.audit().hasDecryptedNames());
  }

  /** The rule that allowed the response. For operations open to anyone, the service supplies it. */
  private String rule() {
    return call == null || call.audit().allowedBy().isEmpty() ? rule : call.audit().allowedBy();
  }

  /** The access record for a response; empty if the caller was denied or nothing was executed. */
  Optional<AccessEvent> answer(HttpResponse given, Instant deadline) {
    return permissions == null || caller == null || given.reason() != null
        ? Optional.empty()
        : Optional.of(
            new AccessEvent(permissions,
                new Caller(caller.spiffeId(), rule(), caller.address(), caller.presenter(), caller.login()), subject,
                id.value(), begun,
                given.status() < FIRST_ERROR ? "" : code(given),
                call == null || given.status() >= FIRST_ERROR ? 0 : call.audit().versionRead(), call == null ? "" : call.audit().resultTenant(),
                deadline));
  }

  private static String code(HttpResponse given) {
    return given.error() == null ? Integer.toString(given.status()) : given.error();
  }

  /** The audit stream line for a response; uses SPIKE's wording if no operation matched. */
  AuditLine line(String node, HttpRequest in, String target, HttpResponse given) {
    boolean failed = given.status() >= FIRST_ERROR;
    String asked = operation != null ? operation.word() : given.status() == BAD_REQUEST ? FALLBACK : BLOCKED;
    LogPosition position = given.position();
    return new AuditLine(node, id.value(), begun, Duration.ofNanos(System.nanoTime() - from), user(in), in.address(),
        asked, target, subject, access == null ? "" : access.tenant(), given.status(), failed ? "" : rule(),
        failed ? error(given) : "",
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

  private String error(HttpResponse given) {
    String code = code(given);
    String why = denial.isEmpty() ? given.message() : denial;
    return why == null ? code : code + ": " + why;
  }
}
