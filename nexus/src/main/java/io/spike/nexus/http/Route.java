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
 * @param resource what to authorize: a SPIKE path as sent, or a path that stands for the operation
 * @param validator returns a message naming the invalid field, or null; runs after authorization
 * @param handler calls a service and renders its result
 * @param failed renders the status, content type and body of a failure; null for the API's default
 * @param always whether it is also served by a sealed node and before initialization
 * @param authorizedFirst the resource to authorize before the body is read; null if it depends on the body
 * @param streamed whether the handler streams the body instead of buffering it
 * @param credential for a route that needs no prior authentication: the credential in the request itself, if any
 */
public record Route<Q>(Operation operation, Source<Q> source, Function<Q, String> resource, Function<Q, String> subject,
    Function<Q, @Nullable String> validator, Handler<Q> handler, @Nullable Function<Failure, HttpResponse> failed,
    boolean always, @Nullable String authorizedFirst, boolean streamed,
    @Nullable Function<Q, Optional<Credential>> credential) {

  /** A route that needs a ready node. */
  public Route(Operation operation, Source<Q> source, Function<Q, String> resource, Handler<Q> handler) {
    this(operation, source, resource, resource, _ -> null, handler, null, false, null, false, null);
  }

  /** A route whose handler streams the body, after the caller is authorized for {@code resource}. */
  public static Route<StreamingBody> streamed(Operation operation, String resource, Handler<StreamingBody> handler) {
    return new Route<>(operation, (request, _) -> request.arriving(), _ -> resource, _ -> resource, _ -> null, handler,
        null, false, resource, true, null);
  }

  /** Returns a copy that is authorized on, and audited with, the resource that {@code resourceOf} selects. */
  public Route<Q> on(Function<Q, String> what) {
    return new Route<>(operation, source, what, what, validator, handler, failed, always, authorizedFirst, streamed,
        credential);
  }

  /** Returns a copy with a separate audit subject, for a resource that only stands for the operation. */
  public Route<Q> about(Function<Q, String> what) {
    return new Route<>(operation, source, resource, what, validator, handler, failed, always, authorizedFirst,
        streamed, credential);
  }

  public Route<Q> checked(Function<Q, @Nullable String> fault) {
    return new Route<>(operation, source, resource, subject, fault, handler, failed, always, authorizedFirst, streamed,
        credential);
  }

  public Route<Q> failing(Function<Failure, HttpResponse> form) {
    return new Route<>(operation, source, resource, subject, validator, handler, form, always, authorizedFirst,
        streamed, credential);
  }

  public Route<Q> inEveryState() {
    return new Route<>(operation, source, resource, subject, validator, handler, failed, true, authorizedFirst,
        streamed, credential);
  }

  /** Returns a copy that authorizes {@code fixedResource} before reading the body. */
  public Route<Q> authorizedFirstBy(String what) {
    return new Route<>(operation, source, resource, subject, validator, handler, failed, always, what, streamed,
        credential);
  }

  /**
   * Returns a copy that needs no prior authentication. The caller is whom {@code verified} returns, or else the holder of
   * the client certificate, or anonymous.
   */
  public Route<Q> authenticatedBy(Function<Q, Optional<Credential>> verified) {
    return new Route<>(operation, source, resource, subject, validator, handler, failed, always, authorizedFirst,
        streamed, verified);
  }

  /** For an operation that needs no permission: returns a copy that still enforces a credential's tenant restriction. */
  public Route<Q> inTenant(Function<Q, String> tenant) {
    return new Route<>(operation, source, resource, subject, validator, (call, request) -> {
      call.permissions().requireTenant(tenant.apply(request));
      return handler.handle(call, request);
    }, failed, always, authorizedFirst, streamed, credential);
  }

  /** Returns a copy that needs no authentication. */
  public Route<Q> open() {
    return authenticatedBy(_ -> Optional.empty());
  }

  public static <Q> Source<Q> body(Parser<Q> parser) {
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
  public interface Source<Q> {
    /** May block. {@code variables} holds the values of the path variables. */
    Q of(HttpRequest request, Map<String, String> variables) throws Exception;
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
