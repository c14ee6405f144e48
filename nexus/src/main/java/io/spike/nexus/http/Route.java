package io.spike.nexus.http;

import io.spike.api.wire.BadMessageException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One operation as one face offers it, as data: how its request is read, what the caller is judged by, what is done, and how a
 * failure looks. What all routes have in common, above all authorization, record and the mapping of failures, is the
 * {@link Pipeline}, which alone calls these functions.
 *
 * @param <Q> the request; closed at the end where it is {@link AutoCloseable}
 * @param operation what authorization is asked and audit records
 * @param source of the request
 * @param resource what the caller is judged by: a SPIKE path as sent, or one that stands for what is asked
 * @param subject what records say that the request is about
 * @param validator one sentence that names the field at fault, null when all is well; comes after authorization
 * @param handler calls a service and renders its result
 * @param failed status, type and body of a failure; null for those of its face
 * @param always whether it is served also by a node that is sealed, or before the cluster is initialized
 * @param authorizedFirst what the caller is judged by before the body is looked at; null where that follows from the body alone
 * @param streamed whether the handler reads the body as it arrives, and holds little of it
 */
public record Route<Q>(Operation operation, Source<Q> source, Function<Q, String> resource, Function<Q, String> subject,
    Function<Q, @Nullable String> validator, Handler<Q> handler, @Nullable Function<Failure, HttpResponse> failed,
    boolean always, @Nullable String authorizedFirst, boolean streamed) {

  /** A route of a ready node. */
  public Route(Operation operation, Source<Q> source, Function<Q, String> resource, Handler<Q> handler) {
    this(operation, source, resource, resource, _ -> null, handler, null, false, null, false);
  }

  /** A route whose handler reads the body as it arrives, once the caller was found to have the right to {@code resource}. */
  public static Route<StreamingBody> streamed(Operation operation, String resource, Handler<StreamingBody> handler) {
    return new Route<>(operation, (request, _) -> request.arriving(), _ -> resource, _ -> resource, _ -> null, handler,
        null, false, resource, true);
  }

  /** The same, authorized on {@code what} and recorded as being about it. */
  public Route<Q> on(Function<Q, String> what) {
    return new Route<>(operation, source, what, what, validator, handler, failed, always, authorizedFirst, streamed);
  }

  /** The same, for a resource that only stands for what is asked: records say what it is about. */
  public Route<Q> about(Function<Q, String> what) {
    return new Route<>(operation, source, resource, what, validator, handler, failed, always, authorizedFirst,
        streamed);
  }

  /** The same, for requests that {@code fault} finds none in. */
  public Route<Q> checked(Function<Q, @Nullable String> fault) {
    return new Route<>(operation, source, resource, subject, fault, handler, failed, always, authorizedFirst, streamed);
  }

  /** The same, with failures of its own form. */
  public Route<Q> failing(Function<Failure, HttpResponse> form) {
    return new Route<>(operation, source, resource, subject, validator, handler, form, always, authorizedFirst,
        streamed);
  }

  /** The same, served in every state of the node. */
  public Route<Q> inEveryState() {
    return new Route<>(operation, source, resource, subject, validator, handler, failed, true, authorizedFirst,
        streamed);
  }

  /** The same, but who has no right to {@code what} is told so before the body is looked at. */
  public Route<Q> authorizedFirstBy(String what) {
    return new Route<>(operation, source, resource, subject, validator, handler, failed, always, what, streamed);
  }

  /** A request that is in the body alone. */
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

  /** Where a request comes from. */
  @FunctionalInterface
  public interface Source<Q> {
    /**
     * Reads it. May block.
     *
     * @param variables what the path has in place of each variable of its pattern
     */
    Q of(HttpRequest request, Map<String, String> variables) throws Exception;
  }

  /** From a body to a request. */
  @FunctionalInterface
  public interface Parser<Q> {
    /** Keeps nothing of {@code body}. */
    Q parse(byte[] body) throws BadMessageException;
  }

  /** Does what was asked. Runs on a virtual thread and may block until the call's deadline. */
  @FunctionalInterface
  public interface Handler<Q> {
    /** Any exception is mapped to a {@link Failure} by the pipeline. */
    HttpResponse handle(Call call, Q request) throws Exception;
  }
}
