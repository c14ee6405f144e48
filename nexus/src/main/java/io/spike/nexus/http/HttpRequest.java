package io.spike.nexus.http;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import java.util.Map;
import java.util.Optional;

/** A request as faces and the {@link Pipeline} see it. */
public interface HttpRequest {

  /** As sent, in whatever case. */
  String method();

  /** The path of the URL as sent: not decoded, never normalized. */
  String path();

  /** The first value of a query parameter; empty also where the query cannot be decoded. */
  Optional<String> query(String name);

  /**
   * All query parameters, for an API that must ignore none.
   *
   * @throws Failure if the query cannot be decoded, or repeats a parameter
   */
  default Map<String, String> queryParameters() throws Failure {
    throw new UnsupportedOperationException("this request cannot list its query parameters");
  }

  /** The first value of a header, not validated. */
  Optional<String> header(String name);

  /** The whole body; the caller wipes it. May block. An {@link UnreadBodyException} when the client does not send all of it. */
  byte[] body() throws Exception;

  /** The body as it arrives, of any length, instead of {@link #body}; always the same. */
  StreamingBody arriving();

  /** Whether the client sends its body only when somebody begins to read it, and takes a no without having sent it. */
  boolean awaitsLeave();

  /** Whose certificate the connection shows, verified now. */
  SpiffeId peer() throws PeerRefusedException;

  /** Where from, for the record. */
  String address();
}
