package io.spike.nexus.http;

import io.spike.api.wire.BadMessageException;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Declares one operation of one API: how to parse the request, what to authorize, what to execute and how to render
 * failures. Only the {@link Pipeline} calls these functions; it adds authorization, auditing and error mapping.
 *
 * @param <Q> the request; closed at the end if it is {@link AutoCloseable}
 * @param resource what to authorize: a secret's full path as sent, or a path that stands for the operation
 * @param subject what the audit record names as the target of the request
 * @param validator returns a message naming the invalid field, or null; runs after authorization
 * @param handler calls a service and renders its result
 * @param failureRenderer renders the status, content type and body of a failure; null for the API's default
 * @param isServedIfNotReady whether it is also served by a sealed node and before initialization
 * @param resourceAuthorizedBeforeBody the resource to authorize before the body is read; null if it depends on the body
 * @param streamed whether the handler streams the body instead of buffering it
 * @param credential for a route that needs no prior authentication: the credential in the request itself, if any
 */
public record Route<Q>(Operation operation, RequestReader<Q> source, Function<Q, String> resource,
    Function<Q, String> subject,
    Function<Q, @Nullable String> validator, Handler<Q> handler,
    @Nullable Function<Failure, HttpResponse> failureRenderer,
    boolean isServedIfNotReady, @Nullable String resourceAuthorizedBeforeBody, boolean streamed,
    @Nullable Function<Q, Optional<Credential>> credential) {

  /** A route that needs a ready node. */
  public Route(Operation operation, RequestReader<Q> source, Function<Q, String> resource, Handler<Q> handler) {
    this(operation, source, resource, resource, _ -> null, handler, null, false, null, false, null);
  }

  /** A route whose handler streams the body, after the caller is authorized for {@code resource}. */
  public static Route<StreamingBody> streamed(Operation operation, String resource, Handler<StreamingBody> handler) {
    return new Route<>(operation, (request, _) -> request.bodyStream(), _ -> resource, _ -> resource, _ -> null,
        handler,
        null, false, resource, true, null);
  }

  /** Returns a copy that is authorized on, and audited with, the resource that {@code resourceOf} selects. */
  public Route<Q> authorizedOn(Function<Q, String> resourceOf) {
    return new Route<>(operation, source, resourceOf, resourceOf, validator, handler, failureRenderer,
        isServedIfNotReady, resourceAuthorizedBeforeBody, streamed,
        credential);
  }

  /** Returns a copy with a separate audit subject, for a resource that only stands for the operation. */
  public Route<Q> auditedAs(Function<Q, String> subjectOf) {
    return new Route<>(operation, source, resource, subjectOf, validator, handler, failureRenderer, isServedIfNotReady,
        resourceAuthorizedBeforeBody,
        streamed, credential);
  }

  public Route<Q> validatedBy(Function<Q, @Nullable String> newValidator) {
    return new Route<>(operation, source, resource, subject, newValidator, handler, failureRenderer, isServedIfNotReady,
        resourceAuthorizedBeforeBody, streamed,
        credential);
  }

  public Route<Q> withFailureRenderer(Function<Failure, HttpResponse> renderer) {
    return new Route<>(operation, source, resource, subject, validator, handler, renderer, isServedIfNotReady,
        resourceAuthorizedBeforeBody,
        streamed, credential);
  }

  public Route<Q> servedEvenIfNotReady() {
    return new Route<>(operation, source, resource, subject, validator, handler, failureRenderer, true,
        resourceAuthorizedBeforeBody,
        streamed, credential);
  }

  /** Returns a copy that authorizes {@code fixedResource} before reading the body. */
  public Route<Q> authorizedBeforeBodyOn(String fixedResource) {
    return new Route<>(operation, source, resource, subject, validator, handler, failureRenderer, isServedIfNotReady,
        fixedResource, streamed,
        credential);
  }

  /**
   * Returns a copy that needs no prior authentication. The caller is whom {@code verified} returns, or else the holder of
   * the client certificate, or anonymous.
   */
  public Route<Q> authenticatedBy(Function<Q, Optional<Credential>> verified) {
    return new Route<>(operation, source, resource, subject, validator, handler, failureRenderer, isServedIfNotReady,
        resourceAuthorizedBeforeBody,
        streamed, verified);
  }

  /** For an operation that needs no permission: returns a copy that still enforces a credential's tenant restriction. */
  public Route<Q> withTenantCheck(Function<Q, String> tenant) {
    return precededBy((call, request) -> call.permissions().requireTenant(tenant.apply(request)));
  }

  /** Returns a copy that runs {@code check} after authorization, and before the handler. */
  public Route<Q> precededBy(Check<Q> check) {
    return new Route<>(operation, source, resource, subject, validator, (call, request) -> {
      check.run(call, request);
      return handler.handle(call, request);
    }, failureRenderer, isServedIfNotReady, resourceAuthorizedBeforeBody, streamed, credential);
  }

  /** Returns a copy that needs no authentication. */
  public Route<Q> withoutAuthentication() {
    return authenticatedBy(_ -> Optional.empty());
  }

  public static <Q> RequestReader<Q> bodyReader(Parser<Q> parser) {
    return (request, _) -> {
      byte[] body = request.body();
      try {
        return parser.parse(body);
      } finally {
        Crypto.wipe(body);
      }
    };
  }

  /** Reads a typed request from an HTTP request. */
  @FunctionalInterface
  public interface RequestReader<Q> {
    /** May block. {@code variables} holds the values of the path variables. */
    Q read(HttpRequest request, Map<String, String> variables) throws Exception;
  }

  /** Throws to reject a request. May block. */
  @FunctionalInterface
  public interface Check<Q> {
    void run(Call call, Q request) throws Exception;
  }

  /** Parses a body. */
  @FunctionalInterface
  public interface Parser<Q> {
    /** Must not retain {@code body}. */
    Q parse(byte[] body) throws BadMessageException;
  }

  /** Executes a request. Runs on a virtual thread and may block until the call's deadline. */
  @FunctionalInterface
  public interface Handler<Q> {
    /** Any exception is mapped to a {@link Failure} by the pipeline. */
    HttpResponse handle(Call call, Q request) throws Exception;
  }
}
