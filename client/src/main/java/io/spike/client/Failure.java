package io.spike.client;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A failed attempt.
 *
 * @param address the address tried
 * @param text what happened, as a clause
 * @param status the HTTP status; 0 if there was no response
 * @param code the response's error code
 * @param reason the reason for a 503
 * @param verdict what to do next
 * @param currentVersion the actual version after a failed check-and-set; -1 if not reported
 * @param neighbour an existing path that differs from the missing one only in slashes; null if none
 * @param cause null if there was a response
 */
record Failure(URI address, String text, int status, ErrorCode code, @Nullable Reason reason, Verdict verdict,
    long currentVersion, @Nullable String neighbour, @Nullable Exception cause) {

  /** Precedes the server's message in {@code text}. */
  static final String RESPONDED = "responded: ";

  /** A failure without a version conflict. */
  Failure(URI address, String text, int status, ErrorCode code, @Nullable Reason reason, Verdict verdict,
      @Nullable Exception cause) {
    this(address, text, status, code, reason, verdict, -1, null, cause);
  }

  /** Whether Nexus rejected the token itself, as opposed to denying the operation. */
  boolean isInvalidToken() {
    return status == 401 && text.startsWith(RESPONDED + "invalid token");
  }

  /** What to do next. */
  enum Verdict {
    /** Every node would respond the same way. */
    FINAL,
    /** Rejected without effect; try another node. */
    ELSEWHERE,
    /** Like {@link #ELSEWHERE}; if all nodes report this, the cluster is not initialized. */
    UNINITIALIZED,
    /** Either side rejected the TLS handshake. Another node may work; waiting helps only if identities rotate. */
    UNTRUSTED,
    /** The request may have taken effect; retrying with the same request ID is safe. */
    UNKNOWN
  }
}
