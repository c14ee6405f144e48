package io.spike.nexus.http;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One HTTP API over the services: it selects routes, parses requests, and renders responses and failures.
 * Authorization, auditing and error mapping are shared by all APIs in the {@link Pipeline}. Thread-safe; only {@link
 * #caller} and a {@link Route} may block.
 */
public interface Api {

  /** Whether this API handles the path, as sent. APIs are asked in order; the last must accept every path. */
  boolean takes(String path);

  /**
   * Finds the route for a request. Each API chooses its own order of checks, but a route that needs a ready node never
   * runs on one that is not.
   *
   * @param notReady why this node cannot serve data now, for APIs that report that before routing
   * @throws Failure if no route matches; rendered by {@link #failed}
   */
  Match<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure;

  /**
   * Authenticates the caller: by default the connection's verified peer, but an API may use a token. Any exception ends
   * the request; a {@link RejectedCredentialException} is recorded as a denial.
   */
  default SpiffeId caller(HttpRequest request) throws Exception {
    return request.peer();
  }

  /** The identity of the client certificate, if {@link #caller} can be another one; otherwise empty. */
  default Optional<SpiffeId> certificate(HttpRequest request) {
    return Optional.empty();
  }

  /** An ID for a request that came without one, in the form that this API's clients print, so that an audit query finds it. */
  default String newRequestId() {
    return RequestId.random();
  }

  /** The read mode, by default from the native headers. Called after the caller is authorized. */
  default ReadMode mode(Operation operation, HttpRequest request) throws Failure {
    return ReadHeaders.mode(operation, request);
  }

  /**
   * Renders the status, content type and body of a failure outside a route; the rest is filled in. Failures from {@link
   * #find} or {@link #caller} are passed unchanged, so an API can define its own for a status that no native code has.
   */
  HttpResponse failed(Failure failure);

  /** The request target for the audit stream, truncated to a recognizable length. */
  String target(HttpRequest request);

  /**
   * Adds headers; those that prevent caching are already set.
   *
   * @param add takes a name and a value, in which anything but printable ASCII becomes a question mark
   */
  void headers(HttpResponse response, Origin origin, BiConsumer<String, String> add);
}
