package io.spike.api.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CacheWatchLine;
import io.spike.api.EmptyAnswer;
import io.spike.api.EmptyRequest;
import io.spike.api.ErrorCode;
import io.spike.api.Routes;
import io.spike.api.WatchLine;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codec;
import io.spike.api.wire.Codecs;

/**
 * One operation of the HTTP API. The types determine the body formats: a record is JSON, {@code String} is plain text, {@code byte[]}
 * is binary, and {@link WatchLine} and {@link CacheWatchLine} are streams of JSON lines. Immutable.
 *
 * @param <Q> the request type
 * @param <R> the response type
 */
public final class Endpoint<Q, R> {

  private final String method;
  private final String path;
  private final Class<Q> requestType;
  private final Class<R> responseType;
  private final String operation;
  private final boolean readOnly;
  private final String action;
  private final boolean nearestNode;
  private final Class<?> errorType;

  private Endpoint(String method, String path, Class<Q> requestType, Class<R> responseType, String operation,
      boolean readOnly, String action, boolean nearestNode, Class<?> errorType) {
    this.method = method;
    this.path = path;
    this.requestType = requestType;
    this.responseType = responseType;
    this.operation = operation;
    this.readOnly = readOnly;
    this.action = action;
    this.nearestNode = nearestNode;
    this.errorType = errorType;
  }

  /** A POST that can change state. */
  static <Q, R> Endpoint<Q, R> write(String path, Class<Q> request, Class<R> response, String operation) {
    return new Endpoint<>("POST", path, request, response, operation, false, "", false, EmptyAnswer.class);
  }

  /** A read-only POST. */
  static <Q, R> Endpoint<Q, R> read(String path, Class<Q> request, Class<R> response, String operation) {
    return new Endpoint<>("POST", path, request, response, operation, true, "", false, EmptyAnswer.class);
  }

  /** A GET. The fields of the request, if any, are query parameters. */
  static <Q, R> Endpoint<Q, R> get(String path, Class<Q> request, Class<R> response, String operation) {
    return new Endpoint<>("GET", path, request, response, operation, true, "", false, EmptyAnswer.class);
  }

  /** Selects this endpoint by {@code ?action=} among those that share its path. */
  Endpoint<Q, R> withAction(String value) {
    return new Endpoint<>(method, path, requestType, responseType, operation, readOnly, value, nearestNode, errorType);
  }

  /** See {@link #prefersNearestNode}. */
  Endpoint<Q, R> fromNearestNode() {
    return new Endpoint<>(method, path, requestType, responseType, operation, readOnly, action, true, errorType);
  }

  /**
   * Sends errors as a {@code type} with zero values and {@code err} set, as Go SPIKE does, instead of {@code err}
   * alone.
   */
  Endpoint<Q, R> withErrorsAs(Class<?> type) {
    return new Endpoint<>(method, path, requestType, responseType, operation, readOnly, action, nearestNode, type);
  }

  public String method() {
    return method;
  }

  public String path() {
    return path;
  }

  /** The value of the {@code action} query parameter; empty for none. */
  public String action() {
    return action;
  }

  /** The path with its {@code action} parameter. */
  public String target() {
    return Routes.withAction(path, action);
  }

  public Class<Q> requestType() {
    return requestType;
  }

  public Class<R> responseType() {
    return responseType;
  }

  /** The operation that is authorized and named in audit records, such as {@code secret get}. */
  public String operation() {
    return operation;
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  /** Whether a client tries a node in its own zone before the leader. */
  public boolean prefersNearestNode() {
    return nearestNode;
  }

  public boolean hasBody() {
    return !method.equals("GET");
  }

  public boolean hasQueryParameters() {
    return !hasBody() && requestType != EmptyRequest.class;
  }

  /** Whether the response is a long stream of JSON lines. */
  public boolean isWatch() {
    return isLine(responseType);
  }

  public String requestContentType() {
    return contentType(requestType);
  }

  public String responseContentType() {
    return contentType(responseType);
  }

  /** Codecs are looked up on use, so that a short command loads only those it needs. */
  public Codec<Q> requestCodec() {
    return codec(requestType);
  }

  public Codec<R> responseCodec() {
    return codec(responseType);
  }

  /** The JSON body of an error response. */
  public byte[] errorBody(ErrorCode code) {
    return reencode(Codecs.of(EmptyAnswer.class).encode(new EmptyAnswer(code)), Codecs.of(errorType));
  }

  @Override
  public String toString() {
    return method + " " + target();
  }

  private static <T> byte[] reencode(byte[] json, Codec<T> codec) {
    try {
      return codec.encode(codec.decode(json));
    } catch (BadMessageException e) {
      throw new IllegalStateException("an error type must accept an object that has only 'err'", e);
    }
  }

  private static String contentType(Class<?> type) {
    if (type == byte[].class)
      return "application/octet-stream";
    if (type == String.class)
      return "text/plain; charset=utf-8";
    return isLine(type) ? "application/x-ndjson" : "application/json";
  }

  private static boolean isLine(Class<?> type) {
    return type == WatchLine.class || type == CacheWatchLine.class;
  }

  private static <T> Codec<T> codec(Class<T> type) {
    if (type != byte[].class && type != String.class)
      return Codecs.of(type);
    return new Codec<>() {
      @Override
      public T decode(byte[] body) {
        // A copy, because the caller wipes the body.
        return type.cast(type == String.class ? new String(body, UTF_8) : body.clone());
      }

      @Override
      public byte[] encode(T message) {
        return message instanceof byte[] bytes ? bytes : message.toString().getBytes(UTF_8);
      }
    };
  }
}
