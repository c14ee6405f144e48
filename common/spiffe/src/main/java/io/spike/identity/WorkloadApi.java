package io.spike.identity;

import io.spike.identity.h2.GrpcCall;
import io.spike.identity.h2.GrpcStatusException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A client for the X.509-SVID call of the SPIFFE Workload API, over a Unix socket.
 *
 * @see <a href="https://github.com/spiffe/spiffe/blob/main/standards/SPIFFE_Workload_API.md">Workload API</a>
 */
public final class WorkloadApi {

  /** The standard's variable with the address of the Workload API. */
  public static final String ENDPOINT_VARIABLE = "SPIFFE_ENDPOINT_SOCKET";

  private static final String FETCH_X509_SVID = "/SpiffeWorkloadAPI/FetchX509SVID";
  private static final String VALIDATE_JWT_SVID = "/SpiffeWorkloadAPI/ValidateJWTSVID";
  private static final long JWT_TIMEOUT_NANOS = 5_000_000_000L;
  private static final List<String> SECURITY_HEADER = List.of("workload.spiffe.io", "true");
  private static final String SCHEME = "unix:";
  private static final long RETRY_MILLIS = 200;

  private WorkloadApi() {}

  /**
   * Fetches this process's identity once, on the calling thread; for short-lived programs. Retries only transient
   * failures: an agent that is not responding yet, and "no identity issued", which an agent also returns while a
   * registration propagates.
   *
   * @param endpoint {@code unix:///absolute/path}
   * @param timeout the total time limit
   * @param selector selects among several SVIDs; the first accepted one is used
   * @throws IdentityUnavailableException naming the socket and the cause
   */
  public static Identity fetch(String endpoint, Duration timeout, Predicate<SpiffeId> selector)
      throws IdentityUnavailableException {
    Path socket = socketOf(endpoint);
    long deadline = System.nanoTime() + timeout.toNanos();
    IOException previous = null;
    while (true) {
      try (GrpcCall call = openX509(socket, deadline)) {
        return SvidResponse.read(nextMessage(call, deadline), selector, 1);
      } catch (SvidResponse.NoMatchingIdentityException e) {
        throw unavailable(socket, e);
      } catch (IOException e) {
        boolean retryable = !isPermanentFailure(e) && (e instanceof GrpcStatusException || !isSocketMissing(socket, e));
        if (!retryable || deadline - System.nanoTime() < RETRY_MILLIS * 1_000_000) {
          // The last attempt may have had almost no time, so its timeout must not hide the agent's earlier response.
          throw unavailable(socket,
              e instanceof SocketTimeoutException && previous != null && isRefusal(previous) ? previous : e);
        }
        previous = e;
        pause(socket, e);
      }
    }
  }

  private static void pause(Path socket, IOException cause) throws IdentityUnavailableException {
    try {
      Thread.sleep(RETRY_MILLIS);
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      throw unavailable(socket, cause);
    }
  }

  /** Whether the standard forbids retrying the call (SPIFFE Workload Endpoint, section 6). */
  static boolean isPermanentFailure(@Nullable IOException failure) {
    return failure instanceof GrpcStatusException e && e.status() == GrpcStatusException.INVALID_ARGUMENT;
  }

  /** Whether the response was that we have no usable identity. */
  static boolean isRefusal(IOException failure) {
    return failure instanceof SvidResponse.NoMatchingIdentityException
        || failure instanceof GrpcStatusException e && e.status() == GrpcStatusException.PERMISSION_DENIED;
  }

  private static boolean isSocketMissing(Path socket, IOException failure) {
    return !(failure instanceof SocketTimeoutException) && !Files.exists(socket);
  }

  /** The socket path in {@code endpoint}, which must be {@code unix:///absolute/path}. */
  static Path socketOf(String endpoint) throws IdentityUnavailableException {
    String path = endpoint.startsWith(SCHEME) ? endpoint.substring(SCHEME.length()) : "";
    if (path.startsWith("//")) {
      path = path.substring(2);
    }
    if (!path.startsWith("/")) {
      throw new IdentityUnavailableException(
          "the Workload API address '" + endpoint + "' is not of the form unix:///absolute/path", null);
    }
    return Path.of(path);
  }

  static GrpcCall openX509(Path socket, long deadline) throws IOException {
    return GrpcCall.open(socket, FETCH_X509_SVID, SECURITY_HEADER, new byte[0], deadline);
  }

  /** Validates a JWT-SVID through the Workload API; see {@link SvidSource#jwtPeer}. */
  static SpiffeId validateJwt(Path socket, String svid, String audience) throws PeerRefusedException, IOException {
    long deadline = System.nanoTime() + JWT_TIMEOUT_NANOS;
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    writeStringField(request, 1, audience);
    writeStringField(request, 2, svid);
    try (GrpcCall call = GrpcCall.open(socket, VALIDATE_JWT_SVID, SECURITY_HEADER, request.toByteArray(), deadline)) {
      String id = ProtobufFields.read(nextMessage(call, deadline), WorkloadApi::malformedResponse).text(1);
      if (id.isEmpty()) {
        throw new PeerRefusedException("the Workload API returned no SPIFFE ID for the JWT-SVID");
      }
      return SpiffeId.parse(id);
    } catch (GrpcStatusException e) {
      if (e.status() == GrpcStatusException.INVALID_ARGUMENT) {
        throw new PeerRefusedException("the JWT-SVID is invalid", e);
      }
      throw e;
    } catch (IllegalArgumentException e) {
      throw new PeerRefusedException("the Workload API returned a malformed SPIFFE ID for the JWT-SVID", e);
    }
  }

  static IOException malformedResponse() {
    return new IOException("the response is not a valid protobuf message");
  }

  /** Writes a protobuf string field. */
  private static void writeStringField(ByteArrayOutputStream out, int number, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.write(number << 3 | 2);
    int length = bytes.length;
    for (; length > 0x7f; length >>>= 7) {
      out.write(length & 0x7f | 0x80);
    }
    out.write(length);
    out.writeBytes(bytes);
  }

  static byte[] nextMessage(GrpcCall call, long deadline) throws IOException {
    byte @Nullable [] message = call.next(deadline);
    if (message == null) {
      throw new IOException("the stream was closed");
    }
    return message;
  }

  static IdentityUnavailableException unavailable(Path socket, IOException cause) {
    return new IdentityUnavailableException(describe(socket, cause), cause);
  }

  /** One sentence that names the socket and the cause. */
  static String describe(Path socket, IOException cause) {
    if (cause instanceof GrpcStatusException || cause instanceof SvidResponse.NoMatchingIdentityException) {
      return "the Workload API at " + socket + " returned no usable identity: " + cause.getMessage();
    }
    if (isSocketMissing(socket, cause)) {
      return "there is no Workload API socket at " + socket;
    }
    String reason = cause.getMessage();
    return "the Workload API at " + socket + " is not responding: "
        + (reason == null ? cause.getClass().getSimpleName() : reason);
  }
}
