package io.spike.nexus.http;

import io.spike.api.wire.AuditStream;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An API without a server, for benchmarks: runs a request through to its response and audit line on the caller's
 * thread. It is in the router's package to reach package-private classes. Thread-safe.
 */
public final class InProcessApi {

  private static final String NODE = "lone";

  private final Api api;
  private final Pipeline pipeline;
  private final AuditStream auditStream;

  /** Serves {@code api} like the {@link Router} of a node that is always ready and up to date. */
  public InProcessApi(Api api, Authorizer authorizer, Audit audit, AuditStream auditStream,
      Supplier<LogState> logState) {
    this.api = api;
    this.pipeline = new Pipeline(Authenticator.CERTIFICATES, authorizer, audit, logState, _ -> {}, Optional::empty);
    this.auditStream = auditStream;
  }

  /**
   * Handles a {@code POST}.
   *
   * @param path of a route that does not stream its body
   * @param body wiped by this method
   * @param peer treated as authenticated
   * @throws Failure if the API has no such route
   */
  public HttpResponse post(String path, Map<String, String> query, byte[] body, SpiffeId peer) throws Failure {
    BufferedRequest in = new BufferedRequest(path, query, body, peer);
    RequestId id = RequestId.of(Optional.empty());
    RequestContext context = new RequestContext(id, Instant.now());
    HttpResponse response = pipeline.run(api, api.find(in, Optional.empty()), in, id, Call.deadlineFromNow(), context);
    auditStream.tell(context.auditLine(NODE, in, api.auditTarget(in), response));
    return response;
  }

  /** A buffered request without headers. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record BufferedRequest(String path, Map<String, String> query, byte[] body,
      SpiffeId peer) implements HttpRequest {

    @Override
    public String method() {
      return "POST";
    }

    @Override
    public Optional<String> query(String name) {
      return Optional.ofNullable(query.get(name));
    }

    @Override
    public StreamingBody bodyStream() {
      throw new UnsupportedOperationException("streaming is not supported: the body is already buffered");
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public String address() {
      return "127.0.0.1";
    }

    @Override
    public Optional<String> header(String name) {
      return Optional.empty();
    }
  }
}
