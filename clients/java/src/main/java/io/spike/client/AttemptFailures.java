package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.EmptyCodecs;
import io.spike.client.AttemptFailure.RetryDecision;
import io.spike.client.SpikeException.Kind;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Describes why an attempt failed, and decides whether it can be retried. */
final class AttemptFailures {

  /** Statuses that several error codes share, or that SPIKE does not use. */
  private static final Set<Integer> CODE_IN_BODY_STATUSES = Set.of(403, 410, 423, 429, 507);

  private AttemptFailures() {}

  static Kind kind(int status, AttemptFailure failure) {
    Reason reason = failure.reason();
    return switch (status) {
      case 400, 413 -> Kind.INVALID;
      case 401 -> Kind.DENIED;
      // Without one of our codes, a proxy has sent it.
      case 403 -> failure.code().status() == 403 ? Kind.DENIED : Kind.UNAVAILABLE;
      case 404 -> Kind.NOT_FOUND;
      case 409 -> Kind.CONFLICT;
      case 410 -> Kind.GONE;
      case 423 -> Kind.CLOSED;
      case 429, 507 -> Kind.QUOTA;
      case 503 -> reason == Reason.TIMEOUT || reason == Reason.OVERLOADED
          ? Kind.UNAVAILABLE
          : Kind.NOT_READY;
      default -> Kind.UNAVAILABLE;
    };
  }

  static AttemptFailure errorResponse(URI address, int status, HttpHeaders headers, byte[] body) {
    Reason reason = status == 503 ? Reason.fromWire(headers.firstValue(Headers.REASON).orElse(null)) : null;
    RetryDecision retryDecision = switch (status) {
      case 502, 504 -> RetryDecision.UNKNOWN;
      case 503 -> switch (reason) {
        case UNINITIALIZED -> RetryDecision.UNINITIALIZED;
        case TIMEOUT -> RetryDecision.UNKNOWN;
        case UPGRADE_PENDING, FROZEN, SHARDS_NOT_EXPORTED -> RetryDecision.FINAL;
        case null, default -> RetryDecision.TRY_ANOTHER_NODE;
      };
      default -> RetryDecision.FINAL;
    };
    String similarPath = similarPath(headers);
    String text = headers.firstValue(Headers.MESSAGE)
        .map(message -> AttemptFailure.SERVER_MESSAGE_PREFIX + message)
        .orElseGet(() -> "responded with status " + status + (reason == null ? "" : " (" + reason.wire() + ")"))
        + (similarPath == null ? "" : "; did you mean '" + similarPath + "'?");
    return new AttemptFailure(address, text, status, code(status, body), reason, retryDecision, currentVersion(headers),
        similarPath, errorCause(headers), headers.firstValue(Headers.REQUEST_ID).isPresent(), null);
  }

  private static ErrorCause errorCause(HttpHeaders headers) {
    return headers.firstValue(Headers.CAUSE).map(ErrorCause::fromWire).orElse(ErrorCause.OTHER);
  }

  private static @Nullable String similarPath(HttpHeaders headers) {
    String path = headers.firstValue(Headers.NEIGHBOUR).orElse(null);
    try {
      return path == null ? null : URLDecoder.decode(path, UTF_8);
    } catch (IllegalArgumentException ignored) {
      return null;
    }
  }

  private static long currentVersion(HttpHeaders headers) {
    try {
      return headers.firstValueAsLong(Headers.CURRENT_VERSION).orElse(-1);
    } catch (NumberFormatException ignored) {
      return -1;
    }
  }

  private static ErrorCode code(int status, byte[] body) {
    if (!CODE_IN_BODY_STATUSES.contains(status))
      return ErrorCode.fromStatus(status);
    try {
      ErrorCode bodyCode = EmptyCodecs.ANSWER.decode(body).err();
      return bodyCode == null ? ErrorCode.GEN_GENERAL_FAILURE : bodyCode;
    } catch (BadMessageException ignored) {
      return ErrorCode.GEN_GENERAL_FAILURE;
    }
  }

  static AttemptFailure noResponse(URI address, Exception e, ClientSettings settings) {
    return switch (e) {
      case HttpConnectTimeoutException ignored ->
        noResponse(address, "did not accept the connection before the timeout", RetryDecision.TRY_ANOTHER_NODE, e);
      case HttpTimeoutException ignored ->
        noResponse(address, "did not respond before the timeout", RetryDecision.UNKNOWN, e);
      case ConnectException ignored -> noResponse(address, "refused the connection", RetryDecision.TRY_ANOTHER_NODE, e);
      case UnknownHostException ignored ->
        noResponse(address, "cannot be resolved in DNS", RetryDecision.TRY_ANOTHER_NODE, e);
      case UnresolvedAddressException ignored ->
        noResponse(address, "cannot be resolved in DNS", RetryDecision.TRY_ANOTHER_NODE, e);
      // The node responded, so the request may have taken effect.
      case SSLPeerUnverifiedException ignored ->
        noResponse(address, "responded, but its certificate is no longer trusted: " + describe(e),
            RetryDecision.UNKNOWN, e);
      case SSLException tls when settings.credentials() instanceof Credentials.Token && isCertificateRejection(tls) ->
        noResponse(address,
            "failed the TLS handshake: "
                + describe(e) + (settings.hostTrust().isPresent()
                    ? "; check the host name and the trusted CAs. If the token listener presents an SVID, configure the CA "
                        + "bundle of its trust domain"
                    : "; check the CA bundle, the trust root, and that this port is the token listener. If it has an "
                        + "ordinary server certificate, configure no CA bundle"),
            RetryDecision.UNTRUSTED, e);
      case SSLException tls when isCertificateRejection(tls) ->
        noResponse(address, "failed mutual TLS authentication with this client: " + describe(e),
            RetryDecision.UNTRUSTED, e);
      default -> noResponse(address, "closed the connection without a response", RetryDecision.UNKNOWN, e);
    };
  }

  private static AttemptFailure noResponse(URI address, String text, RetryDecision retryDecision, Exception e) {
    return new AttemptFailure(address, text, 0, ErrorCode.GEN_GENERAL_FAILURE, null, retryDecision, e);
  }

  /**
   * Whether either side rejected the other's certificate, as opposed to the connection closing during the handshake.
   */
  private static boolean isCertificateRejection(SSLException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      String text = cause.getMessage();
      if (cause instanceof CertificateException || (text != null && text.contains("fatal alert")))
        return true;
    }
    return false;
  }

  /** The innermost message, which comes from our trust manager if it rejected the peer. */
  private static String describe(Throwable e) {
    Throwable innermost = e;
    while (innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    String text = innermost.getMessage();
    return text == null ? innermost.getClass().getSimpleName() : text;
  }
}
