package io.spike.nexus.http;

import io.spike.api.AuditLine;
import io.spike.identity.PeerRefusedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.audit.Answer;
import io.spike.nexus.call.Call;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is learnt about one request on its way to the answer, for the record and for the audit stream. For one thread at a time. */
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
  private @Nullable Permissions rights;
  private @Nullable Caller caller;
  private @Nullable Call call;

  RequestContext(RequestId id) {
    this.id = id;
  }

  /** Who asks, and what will be judged. */
  void judges(Access asked, String presentedBy) {
    presenter = presentedBy;
    access = asked;
  }

  /** What is asked. */
  void asks(Operation what) {
    operation = what;
  }

  /** About what. */
  void about(String what) {
    subject = what;
  }

  /** It is allowed, by the role or policy that {@code judged} names. */
  void allowed(Permissions asked, Caller authorized) {
    rule = authorized.policy();
    rights = asked;
    caller = authorized;
  }

  /** It is denied, for a reason that the caller is not told. */
  void deniedBecause(String why) {
    denial = why;
  }

  /** It is in the hands of a service. */
  void goesOnAs(Call made) {
    call = made;
  }

  /** Whether the log must tell of the answer, and does not yet by an entry of its own. */
  boolean areForTheLog() {
    return call == null
        ? operation != null && operation.recorded()
        : !call.hasEntry() && (operation != null && operation.recorded() || call.hasOpenedNames());
  }

  /** What the answer came about by: its service knows more where anybody may ask. */
  private String rule() {
    return call == null || call.givenBy().isEmpty() ? rule : call.givenBy();
  }

  /**
   * What the log is to know of an answer; empty where the caller was found to have no right, or nothing was done for it.
   *
   * @param deadline when the caller will have gone
   */
  Optional<Answer> answer(HttpResponse given, Instant deadline) {
    return rights == null || caller == null || given.reason() != null
        ? Optional.empty()
        : Optional.of(
            new Answer(rights, new Caller(caller.spiffeId(), rule(), caller.address(), caller.presenter()), subject,
                id.value(), begun,
                given.status() < FIRST_ERROR ? "" : code(given),
                call == null || given.status() >= FIRST_ERROR ? 0 : call.version(), call == null ? "" : call.giver(),
                deadline));
  }

  private static String code(HttpResponse given) {
    return given.error() == null ? Integer.toString(given.status()) : given.error();
  }

  /** The line for an answer; SPIKE's words for a request that no operation was found for. */
  AuditLine line(String node, HttpRequest in, String target, HttpResponse given) {
    boolean failed = given.status() >= FIRST_ERROR;
    String asked = operation != null ? operation.word() : given.status() == BAD_REQUEST ? FALLBACK : BLOCKED;
    LogPosition position = given.position();
    return new AuditLine(node, id.value(), begun, Duration.ofNanos(System.nanoTime() - from), user(in), in.address(),
        asked, target, subject, access == null ? "" : access.tenant(), given.status(), failed ? "" : rule(),
        failed ? error(given) : "",
        position == null ? "" : position.toString(), presenter);
  }

  /** Also where nobody wanted to know before; nobody where the certificate is not accepted. */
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
