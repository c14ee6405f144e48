package io.spike.nexus.http;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import java.util.Map;
import java.util.Optional;

/** A request as the APIs and the {@link Pipeline} see it. */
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

  /**
   * The whole body; the caller must wipe it. May block. Throws {@link UnreadBodyException} if the client does not send
   * all of it.
   */
  byte[] body() throws Exception;

  /** The body as a stream of any length, instead of {@link #body}. Always returns the same object. */
  StreamingBody bodyStream();

  /** Whether the client waits for 100 Continue, and so can be rejected before it sends the body. */
  boolean expectsContinue();

  /** The SPIFFE ID of the client certificate, verified on each call. */
  SpiffeId peer() throws PeerRefusedException;

  /** Runs requests that this one carries, each with its credentials. Blocks until all have ended. */
  default BatchResponse runBatch(BatchRequest batch) throws InterruptedException {
    throw new UnsupportedOperationException("this request cannot carry others");
  }

  /** The client's address, for the audit record. */
  String address();
}
