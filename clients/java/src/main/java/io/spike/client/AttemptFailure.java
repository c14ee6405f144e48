package io.spike.client;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import java.net.URI;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Why one HTTP attempt of a client call failed, and whether the call should be retried.
 *
 * @param address the address tried
 * @param text what happened, as a clause
 * @param status the HTTP status; 0 if there was no response
 * @param code the response's error code
 * @param reason the reason for a 503
 * @param retryDecision what to do next
 * @param currentVersion the actual version after a failed check-and-set; -1 if not reported
 * @param similarPath an existing path that differs from the missing one only in slashes; null if none
 * @param isFromNode whether Nexus sent the response, and not a proxy
 * @param cause null if there was a response
 */
record AttemptFailure(URI address, String text, int status, ErrorCode code, @Nullable Reason reason,
    RetryDecision retryDecision,
    long currentVersion, @Nullable String similarPath, ErrorCause errorCause, boolean isFromNode,
    @Nullable Exception cause) {

  /** Precedes the server's message in {@code text}. */
  static final String SERVER_MESSAGE_PREFIX = "responded: ";

  /** A failure without a version conflict. */
  AttemptFailure(URI address, String text, int status, ErrorCode code, @Nullable Reason reason,
      RetryDecision retryDecision,
      @Nullable Exception cause) {
    this(address, text, status, code, reason, retryDecision, -1, null, ErrorCause.OTHER, false, cause);
  }

  /** Whether Nexus rejected the token itself, as opposed to denying the operation. */
  boolean isInvalidToken() {
    return errorCause == ErrorCause.INVALID_TOKEN;
  }

  /** Whether a node has refused the request or the connection, or has failed in a way that need not affect the others. */
  boolean isNodeAnswer() {
    return (isFromNode && retryDecision == RetryDecision.FINAL) || retryDecision == RetryDecision.UNTRUSTED
        || cause instanceof SSLPeerUnverifiedException;
  }

  /** What to do next. */
  enum RetryDecision {
    /** Every node would respond the same way. */
    FINAL,
    /** Rejected without effect; try another node. */
    TRY_ANOTHER_NODE,
    /** Like {@link #TRY_ANOTHER_NODE}; if all nodes report this, the cluster is not initialized. */
    UNINITIALIZED,
    /** Either side rejected the TLS handshake. Another node may work; waiting helps only if identities rotate. */
    UNTRUSTED,
    /** The request may have taken effect; retrying with the same request ID is safe. */
    UNKNOWN
  }
}
