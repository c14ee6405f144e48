package io.spike.nexus.http;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.identity.http.BodyTooLargeException;
import io.spike.identity.http.MtlsRequest;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;

/** Adapts a Jetty request. */
final class JettyRequest implements HttpRequest {

  private final Request request;
  private final Instant deadline;
  private final StreamingBody bodyStream;
  private final String path;
  private volatile boolean bodyReadStarted;
  private @Nullable BatchRun batchRun;
  /** Decoded lazily. */
  private volatile @Nullable Fields query;

  /** Reads nothing yet; a body must have arrived by {@code deadline}. */
  JettyRequest(Request request, Instant deadline) {
    this.request = request;
    this.deadline = deadline;
    this.path = String.valueOf(request.getHttpURI().getPath());
    this.bodyStream = new StreamingBody(request, request.getLength(), deadline);
  }

  void setBatchRun(BatchRun run) {
    batchRun = run;
  }

  @Override
  public BatchResponse runBatch(BatchRequest batch) throws InterruptedException {
    return Objects.requireNonNull(batchRun).run(batch);
  }

  @Override
  public String method() {
    return request.getMethod();
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public Optional<String> query(String name) {
    if (query == null) {
      query = decodedQuery();
    }
    return Optional.ofNullable(query.getValue(name));
  }

  @Override
  public Map<String, String> queryParameters() throws Failure {
    Fields fields;
    try {
      fields = Request.extractQueryParameters(request);
    } catch (RuntimeException _) {
      throw Failure.badRequest("the query string is not valid percent-encoded UTF-8");
    }
    Map<String, String> parameters = new HashMap<>();
    for (Fields.Field field : fields) {
      if (Set.copyOf(field.getValues()).size() > 1) {
        throw Failure.badRequest("a query parameter is repeated with different values: send it once");
      }
      parameters.put(field.getName(), field.getValue());
    }
    return parameters;
  }

  /** Parameters that cannot be decoded are dropped, as in Go. */
  private Fields decodedQuery() {
    try {
      return Request.extractQueryParameters(request);
    } catch (RuntimeException _) {
      return Fields.EMPTY;
    }
  }

  @Override
  public StreamingBody bodyStream() {
    return bodyStream;
  }

  @Override
  public boolean expectsContinue() {
    return !bodyReadStarted && !bodyStream.hasReadStarted() && request.getHeaders().contains(HttpHeader.EXPECT);
  }

  @Override
  public byte[] body() throws Exception {
    bodyReadStarted = true;
    try {
      return Await.on(MtlsRequest.body(request), deadline);
    } catch (BodyTooLargeException e) {
      throw e;
    } catch (IOException | TimeoutException e) {
      throw new UnreadBodyException("the request body was not received", e, request);
    }
  }

  @Override
  public SpiffeId peer() throws PeerRefusedException {
    return MtlsRequest.peer(request);
  }

  @Override
  public String address() {
    return Request.getRemoteAddr(request);
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(request.getHeaders().get(name));
  }
}
