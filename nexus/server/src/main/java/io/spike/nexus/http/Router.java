package io.spike.nexus.http;

import io.spike.api.Headers;
import io.spike.api.audit.AuditLine;
import io.spike.identity.http.MtlsRequest;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeState;
import io.spike.store.log.LogPosition;
import io.spike.store.memory.MemoryBudget;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.MDC;

/**
 * Dispatches each request to the API that handles its path, and runs the matched route in the {@link Pipeline}.
 *
 * <p>Each request runs on a virtual thread: usually the one on which Jetty has parsed it, which saves several thread
 * switches.
 */
public final class Router extends Handler.Abstract {

  /** The threads that a server must allow: more than the admitted requests, so that the others are refused at once. */
  public static final int MAX_THREADS = 2 * AdmissionControl.MAX_REQUESTS;

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVICE_UNAVAILABLE = 503;

  /** No route reads a body for these methods, and over HTTP/2 they do not declare that they have none. */
  private static final Set<String> METHODS_WITHOUT_BODY = Set.of("GET", "HEAD", "DELETE", "LIST", "SCAN");

  private static final String MDC_REQUEST_KEY = "request";

  private final List<Api> apis;
  private final Pipeline pipeline;
  private final AdmissionControl admission;
  private final NodeState node;
  private final Consumer<AuditLine> auditStream;

  /** Catches this node up with the cluster. */
  @FunctionalInterface
  public interface ReadBarrier {
    /**
     * Returns once this node's state includes every write acknowledged by any node before this call; throws if that
     * fails.
     */
    void await(Instant deadline) throws Exception;
  }

  /**
   * Creates a router.
   *
   * @param apis asked in order; the last handles all remaining paths
   * @param auditStream receives every response before it is sent; must not block
   * @param readBarrier run before denying an access that a newer policy might allow
   */
  public Router(List<Api> apis, Authenticator authenticator, Authorizer authorizer, Audit audit,
      Consumer<AuditLine> auditStream, NodeState node,
      ReadBarrier readBarrier) {
    this(apis,
        new Pipeline(authenticator, authorizer, audit, node::logState, readBarrier, node::notReadyFailure,
            node::diskFullFailure),
        new AdmissionControl(MemoryBudget.PROCESS), node,
        auditStream);
  }

  private Router(List<Api> apis, Pipeline pipeline, AdmissionControl admission, NodeState node,
      Consumer<AuditLine> auditStream) {
    this.apis = List.copyOf(apis);
    this.pipeline = pipeline;
    this.admission = admission;
    this.node = node;
    this.auditStream = auditStream;
  }

  /** A router for another port of the same node, sharing this one's limits. */
  public Router withApis(List<Api> others) {
    return new Router(others, pipeline, admission, node, auditStream);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Instant deadline = Instant.now().plus(Call.TIME_LIMIT);
    Exchange exchange = new Exchange(request, response, deadline);
    try {
      RouteMatch<?> match = findRoute(exchange.api, exchange.in, node);
      AdmissionControl.Ticket ticket = admission
          .admit(
              match.route().streamed() || METHODS_WITHOUT_BODY.contains(request.getMethod()) ? 0 : request.getLength());
      Callback onResponse = Callback.from(ticket::close, callback);
      Runnable task = () -> exchange.run(match, deadline, ticket, onResponse);
      if (Thread.currentThread().isVirtual()) {
        task.run();
      } else {
        dispatch(request, task, onResponse);
      }
    } catch (Failure refusal) {
      exchange.refuse(refusal, callback);
    }
    return true;
  }

  private static void dispatch(Request request, Runnable task, Callback callback) {
    try {
      MtlsRequest.virtualThreads(request).execute(task);
    } catch (RejectedExecutionException e) {
      callback.failed(e);
    }
  }

  static RouteMatch<?> findRoute(Api api, HttpRequest in, NodeState node) throws Failure {
    Optional<Failure> notReady = node.notReadyFailure();
    Optional<Failure> belowFloor = notReady.isPresent() ? Optional.empty() : node.belowFloorFailure();
    RouteMatch<?> match;
    try {
      match = api.find(in, notReady);
    } catch (Failure e) {
      // A missing mount must not look like missing data.
      throw belowFloor.orElse(e);
    } catch (RuntimeException e) {
      // Finding a mount reads the store.
      throw Failures.of(e);
    }
    if (notReady.isPresent() && !match.route().isServedIfNotReady()) {
      throw notReady.get();
    }
    if (belowFloor.isPresent() && !match.route().isServedIfNotReady()
        && !match.route().operation().isServedBelowFloor()) {
      throw belowFloor.get();
    }
    // Even a route that works on an unready node would hang when its response is recorded.
    Optional<Failure> stalled = node.stallFailure();
    if (stalled.isPresent() && match.route().operation().isRecorded()) {
      throw stalled.get();
    }
    return match;
  }

  /** One request and its response. */
  private final class Exchange {
    private final Request request;
    private final Response response;
    private final JettyRequest in;
    private final Api api;
    private final RequestId id;
    private final RequestContext context;

    private Exchange(Request request, Response response, Instant deadline) {
      this.request = request;
      this.response = response;
      this.in = new JettyRequest(request, deadline);
      this.api = apiOf(in);
      this.id = RequestId.of(in.header(Headers.REQUEST_ID), api::newRequestId);
      this.context = new RequestContext(id, node.now());
    }

    private void run(RouteMatch<?> match, Instant deadline, AdmissionControl.Ticket ticket, Callback callback) {
      try (var _ = MDC.putCloseable(MDC_REQUEST_KEY, id.value())) {
        in.setBatchRun(new BatchRun(api, in, ticket, deadline, pipeline, admission, node, auditStream));
        HttpResponse result;
        try {
          result = admitResponse(pipeline.run(api, match, in, id, deadline, context), ticket);
        } catch (Throwable e) {
          // Always complete the callback: the request holds its admission until then.
          callback.failed(e);
          return;
        }
        send(result, callback);
      }
    }

    private HttpResponse admitResponse(HttpResponse response, AdmissionControl.Ticket ticket) {
      try {
        if (context.maySkipResponse()) {
          ticket.admitResponse(response.body().length);
        }
        return response;
      } catch (Failure overloaded) {
        response.abandon();
        return api.renderFailure(overloaded).withError(overloaded);
      }
    }

    /** Runs on its own thread: request threads are few, and draining a slow client's body takes time. */
    private void refuse(Failure refusal, Callback callback) {
      HttpResponse result = api.renderFailure(refusal).withError(refusal);
      Thread.ofVirtual().name("refusal").start(() -> {
        try {
          RequestBodies.discard(in);
        } finally {
          send(result, callback);
        }
      });
    }

    private void send(HttpResponse result, Callback callback) {
      try {
        context.emitAuditLines(node.name(), in, api.auditTarget(in), result, auditStream);
        ResponseWriter writer = new ResponseWriter(response, result);
        LogPosition position = result.position();
        api.addHeaders(result,
            new ResponseContext(node.name(), node.leader(), node.memberAddresses(), id.value(),
                position == null ? node.logState().position() : position),
            writer::addHeader);
        if (result.status() == TOO_MANY_REQUESTS) {
          writer.addHeader("Retry-After", "1");
        }
        if (result.status() == SERVICE_UNAVAILABLE && !node.isServing()) {
          // A load balancer avoids an unready node only for new connections.
          MtlsRequest.retireConnection(request, response);
        }
        if (result.failure() != null && pipeline.hasBlockedCertificate(in)) {
          MtlsRequest.retireConnection(request, response);
        }
        writer.write(callback);
      } catch (Throwable e) {
        try {
          result.abandon();
        } finally {
          callback.failed(e);
        }
      }
    }
  }

  private Api apiOf(HttpRequest request) {
    for (Api api : apis) {
      if (api.handles(request)) {
        return api;
      }
    }
    return apis.getLast();
  }
}
