package io.spike.nexus.http;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * A response rendered by an API.
 *
 * @param contentType the body's content type; empty if there is no body
 * @param body owned by this object and wiped once sent, since it may hold a secret
 * @param streamed sent instead of {@code body}; null for none
 * @param position the log position that the response reflects; null if it reflects no data
 * @param reason the reason for a 503
 * @param error the stable error code for the audit record; null on success
 * @param message a human-readable message; null for none
 * @param failure the failure, for additional headers; null on success
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HttpResponse(int status, String contentType, byte[] body, @Nullable StreamedBody streamed,
    @Nullable LogPosition position, @Nullable Reason reason, @Nullable String error, @Nullable String message,
    @Nullable Failure failure) {

  private static final byte[] NO_BYTES = {};

  /** {@code length} is in bytes, negative if open-ended; {@code bytes} is closed once sent or abandoned. */
  public record StreamedBody(long length, InputStream bytes) {}

  /** A response whose outcome is given only by its status. */
  public HttpResponse(int status, String contentType, byte[] body, @Nullable LogPosition position) {
    this(status, contentType, body, null, position, null, null, null, null);
  }

  /** A streamed response whose outcome is given only by its status. */
  public HttpResponse(int status, String contentType, StreamedBody body, LogPosition position) {
    this(status, contentType, NO_BYTES, body, position, null, null, null, null);
  }

  /** Returns a copy marked as an error, with a stable code and a message in printable ASCII. */
  public HttpResponse withError(String errorCode, String errorMessage) {
    return new HttpResponse(status, contentType, body, streamed, position, reason, errorCode, errorMessage, null);
  }

  /** Returns a copy with a message for a header, which has only printable ASCII. */
  public HttpResponse withWarning(String warning) {
    return new HttpResponse(status, contentType, body, streamed, position, reason, error,
        warning.replaceAll("[^ -~]", "?"), failure);
  }

  /** Returns a copy whose audit record and headers report {@code failure}. */
  HttpResponse withError(Failure failure) {
    return new HttpResponse(status, contentType, body, streamed, position, failure.reason(), failure.code().wire(),
        failure.message(), failure);
  }

  HttpResponse withStreamedBody(StreamedBody other) {
    return new HttpResponse(status, contentType, body, other, position, reason, error, message, failure);
  }

  /** Releases a body that will not be sent. */
  void abandon() {
    Crypto.wipe(body);
    if (streamed != null) {
      try {
        streamed.bytes().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  long length() {
    return streamed == null ? body.length : streamed.length();
  }

  /** Status and size, never the body. */
  @Override
  public String toString() {
    return "HttpResponse[" + status + ", " + length() + " bytes]";
  }
}
