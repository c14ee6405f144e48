package io.spike.nexus.api.spike;

import io.spike.api.endpoint.Endpoint;
import io.spike.api.wire.Codec;
import io.spike.api.wire.EmptyCodecs;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.StreamingBody;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint bound to its handler. The endpoint supplies the URL, the codecs, the error format and the operation that the pipeline
 * authorizes and audits. The caller is authorized on the endpoint's path unless {@link #authorizedOn} names another resource.
 *
 * @param <Q> the request as the handler receives it
 */
public record SpikeRoute<Q>(Endpoint<?, ?> endpoint, Route<Q> route) {

  /** Turns a request into a response message. */
  @FunctionalInterface
  interface Handler<Q, R> {
    Result<R> handle(Call call, Q request) throws Exception;
  }

  static <Q, R> SpikeRoute<Q> route(Endpoint<Q, R> endpoint, Handler<Q, R> handler) {
    Codec<R> codec = endpoint.responseCodec();
    return rawRoute(endpoint, (call, request) -> {
      Result<R> result = handler.handle(call, request);
      return new HttpResponse(200, endpoint.responseContentType(), codec.encode(result.value()), result.position());
    });
  }

  /** For a handler that builds its own response, to choose the status or to wipe a secret after encoding it. */
  static <Q> SpikeRoute<Q> rawRoute(Endpoint<Q, ?> endpoint, Route.Handler<Q> handler) {
    Codec<Q> codec = endpoint.requestCodec();
    return parsedRoute(endpoint, endpoint.hasBody() ? codec::decode : _ -> codec.decode(EmptyCodecs.request()),
        handler);
  }

  /** For a handler that needs the request in another form than the endpoint's type. */
  static <Q> SpikeRoute<Q> parsedRoute(Endpoint<?, ?> endpoint, Route.Parser<Q> parser, Route.Handler<Q> handler) {
    return bind(endpoint, new Route<>(operation(endpoint), Route.bodyReader(parser), _ -> endpoint.path(), handler));
  }

  /** For a handler that needs more of the HTTP request than its body. */
  static <Q> SpikeRoute<Q> httpRequestRoute(Endpoint<?, ?> endpoint, Route.RequestReader<Q> source,
      Route.Handler<Q> handler) {
    return bind(endpoint, new Route<>(operation(endpoint), source, _ -> endpoint.path(), handler));
  }

  /** For a handler that reads the body as it arrives, after the caller is authorized on {@code resource}. */
  static SpikeRoute<StreamingBody> streamingRoute(Endpoint<byte[], ?> endpoint, String resource,
      Route.Handler<StreamingBody> handler) {
    return bind(endpoint, Route.streamed(operation(endpoint), resource, handler));
  }

  /** For a long-lived GET, which reads its query parameters and reserves no memory for a body. */
  static <Q> SpikeRoute<Q> queryRoute(Endpoint<?, ?> endpoint, Route.RequestReader<Q> source,
      Route.Handler<Q> handler) {
    return bind(endpoint, new Route<>(operation(endpoint), source, _ -> endpoint.path(), _ -> endpoint.path(),
        _ -> null, handler, null, false, null, true, null));
  }

  private static <Q> SpikeRoute<Q> bind(Endpoint<?, ?> endpoint, Route<Q> route) {
    return new SpikeRoute<>(endpoint, route.withFailureRenderer(Responses.failureRenderer(endpoint::errorBody)));
  }

  private static Operation operation(Endpoint<?, ?> endpoint) {
    return Operation.findByAuditName(endpoint.operation()).orElseThrow(
        () -> new IllegalArgumentException(endpoint + " names the unknown operation '" + endpoint.operation() + "'"));
  }

  /** Authorizes the caller on the resource that a request names, and records that resource. */
  SpikeRoute<Q> authorizedOn(Function<Q, String> resource) {
    return new SpikeRoute<>(endpoint, route.authorizedOn(resource));
  }

  SpikeRoute<Q> authorizedOn(String resource) {
    return authorizedOn(_ -> resource);
  }

  /** Records {@code subject} in place of the resource. Call it after {@link #authorizedOn}. */
  SpikeRoute<Q> auditedAs(Function<Q, String> subject) {
    return new SpikeRoute<>(endpoint, route.auditedAs(subject));
  }

  /** Validates a request after authorization: {@code validator} returns the message of a 400 response, or null. */
  SpikeRoute<Q> validatedBy(Function<Q, @Nullable String> validator) {
    return new SpikeRoute<>(endpoint, route.validatedBy(validator));
  }

  /** See {@link Route#authenticatedBy}. */
  SpikeRoute<Q> authenticatedBy(Function<Q, Optional<Credential>> verified) {
    return new SpikeRoute<>(endpoint, route.authenticatedBy(verified));
  }

  /** Also serves requests while the node is sealed or the cluster is not initialized. */
  SpikeRoute<Q> servedEvenIfNotReady() {
    return new SpikeRoute<>(endpoint, route.servedEvenIfNotReady());
  }

  /** Authorizes the caller on {@code resource} before the body is read. */
  SpikeRoute<Q> authorizedBeforeBodyOn(String resource) {
    return new SpikeRoute<>(endpoint, route.authorizedBeforeBodyOn(resource));
  }

  public String method() {
    return endpoint.method();
  }

  public String path() {
    return endpoint.path();
  }

  public String action() {
    return endpoint.action();
  }

  /** Whether it serves only requests with {@code Content-Type: application/octet-stream}. */
  public boolean requiresOctetStream() {
    return endpoint.requestType() == byte[].class;
  }

  public Operation operation() {
    return route.operation();
  }
}
