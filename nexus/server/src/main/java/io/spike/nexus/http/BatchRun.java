package io.spike.nexus.http;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.api.audit.AuditLine;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeState;
import io.spike.store.log.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests of a batch through the {@link Pipeline}, each on its own thread. Because they arrive together, they share
 * quorum rounds, journal writes and Raft entries.
 *
 * @param ticket that of the request that carries them
 */
record BatchRun(Api api, HttpRequest carrier, AdmissionControl.Ticket ticket, Instant deadline, Pipeline pipeline,
    AdmissionControl admission, NodeState node, Consumer<AuditLine> auditStream) {

  private static final int MAX_READ_BYTES = 4 << 20;
  @SuppressWarnings("StaticAssignmentOfThrowable") // immutable, without a stack trace
  private static final Failure TOO_LARGE = Failure.notReady(Reason.OVERLOADED,
      "the responses of a batch are limited to " + MAX_READ_BYTES + " bytes; repeat this request alone");

  BatchResponse run(BatchRequest batch) throws InterruptedException {
    List<Member> members = batch.requests().stream().map(Member::new).toList();
    try {
      List<Thread> threads = members.stream().map(Thread::startVirtualThread).toList();
      for (Thread thread : threads) {
        thread.join();
      }
      limitReads(members);
      return new BatchResponse(members.stream().map(Member::respond).toList(), null);
    } finally {
      members.forEach(Member::release);
    }
  }

  /** Only a read's response may be dropped. */
  private void limitReads(List<Member> members) {
    List<Member> kept = new ArrayList<>();
    long bytes = 0;
    for (Member member : members) {
      if (member.context.maySkipResponse() && bytes > MAX_READ_BYTES) {
        member.fail(TOO_LARGE);
      } else if (member.context.maySkipResponse()) {
        bytes += member.response.body().length;
        kept.add(member);
      }
    }
    try {
      ticket.admitResponse(bytes);
    } catch (Failure overloaded) {
      kept.forEach(member -> member.fail(overloaded));
    }
  }

  private final class Member implements Runnable {

    private final HttpRequest in;
    private final RequestId id;
    private final RequestContext context;
    private AdmissionControl.@Nullable Ticket admitted;
    /** Stays an internal error if an {@link Error} ends the thread. */
    private HttpResponse response = api.renderFailure(Failure.internal()).withError(Failure.internal());

    Member(BatchRequest.Item item) {
      in = new BatchedRequest(carrier, item);
      id = RequestId.of(in.header(Headers.REQUEST_ID), api::newRequestId);
      context = new RequestContext(id, node.now());
    }

    @Override
    public void run() {
      try {
        RouteMatch<?> match = Router.findRoute(api, in, node);
        admitted = admission.admit(0);
        response = pipeline.run(api, match, in, id, deadline, context);
        if (context.maySkipResponse()) {
          admitted.admitResponse(response.body().length);
        }
      } catch (Failure refusal) {
        fail(refusal);
      }
    }

    void fail(Failure failure) {
      response.abandon();
      response = api.renderFailure(failure).withError(failure);
    }

    BatchResponse.Item respond() {
      context.emitAuditLines(node.name(), in, api.auditTarget(in), response, auditStream);
      LogPosition position = Optional.ofNullable(response.position()).orElseGet(() -> node.logState().position());
      Map<String, String> headers = new HashMap<>(Map.of(Headers.POSITION, position.toString()));
      if (response.error() != null) {
        api.addHeaders(response, new ResponseContext(node.name(), Optional.empty(), "", id.value(), position),
            (name, value) -> headers.put(name, Headers.printable(value)));
      }
      return new BatchResponse.Item(response.status(), headers, response.body());
    }

    void release() {
      if (admitted != null) {
        admitted.close();
      }
    }
  }
}
