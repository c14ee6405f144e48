package io.spike.nexus.http;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One HTTP API over the services: it selects routes, parses requests, and renders responses and failures.
 * Authentication, authorization, auditing and error mapping are shared by all APIs in the {@link Pipeline}. Thread-safe; only a
 * {@link Route} may block.
 */
public interface Api {

  /** Whether this API handles the path, as sent. APIs are asked in order; the last must accept every path. */
  boolean handlesPath(String path);

  /** For an API that claims some paths only for certain requests. */
  default boolean handles(HttpRequest request) {
    return handlesPath(request.path());
  }

  /**
   * Finds the route for a request. Each API chooses its own order of checks, but a route that needs a ready node never
   * runs on one that is not.
   *
   * @param notReady why this node cannot serve data now, for APIs that report that before routing
   * @throws Failure if no route matches; rendered by {@link #renderFailure}
   */
  RouteMatch<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure;

  /** Whether callers go through the {@link Authenticator}. If not, each is the connection's verified peer. */
  default boolean acceptsTokens() {
    return false;
  }

  /** An ID for a request that came without one, in the form that this API's clients print, so that an audit query finds it. */
  default String newRequestId() {
    return RequestId.random();
  }

  /** The read mode, by default from the main API's headers. Called after the caller is authorized. */
  default ReadMode readMode(Operation operation, HttpRequest request) throws Failure {
    return ReadHeaders.parseReadMode(operation, request);
  }

  /**
   * Renders the status, content type and body of a failure outside a route; the rest is filled in. Failures from {@link
   * #find} are passed unchanged, so an API can define its own for a status that no error code has.
   */
  HttpResponse renderFailure(Failure failure);

  /** The request target for the audit stream, truncated to a recognizable length. */
  String auditTarget(HttpRequest request);

  /**
   * Adds headers; those that prevent caching are already set.
   *
   * @param add takes a name and a value, in which anything but printable ASCII becomes a question mark
   */
  void addHeaders(HttpResponse response, ResponseContext origin, BiConsumer<String, String> add);
}
