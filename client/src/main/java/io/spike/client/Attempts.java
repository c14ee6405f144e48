package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AsOf;
import io.spike.api.Backoff;
import io.spike.api.Consistency;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.EmptyCodecs;
import io.spike.client.Failure.Verdict;
import io.spike.client.SpikeException.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Retries an operation across nodes under one request ID until it gets a final response or the deadline passes. Each
 * round tries every address once without pausing; a short pause separates rounds. Thread-safe.
 */
final class Attempts implements AutoCloseable {

  private static final byte[] EMPTY = {};
  private static final int OK = 200;
  /** Statuses that several error codes share, or that SPIKE does not use. */
  private static final Set<Integer> CODE_IN_BODY_STATUSES = Set.of(403, 410, 423, 429, 507);
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(10), Duration.ofMillis(200)).withJitter(0.5, 1);

  private final ClientSettings settings;
  private final CallObserver observer;
  private final Endpoints endpoints;
  private final Transport transport;
  /** Null for mutual TLS. */
  private final @Nullable TokenSource tokens;
  private final String idPrefix;
  private final AtomicLong idCounter = new AtomicLong();
  private final AtomicReference<@Nullable Position> position = new AtomicReference<>();
  private volatile boolean closed;

  Attempts(ClientSettings settings, CallObserver observer) {
    this.observer = observer;
    this.settings = settings;
    this.tokens = settings.credentials() instanceof Credentials.Token token ? token.source() : null;
    // Leader and member hints name mutual TLS ports, and a token must go only to the configured addresses.
    this.endpoints = new Endpoints(settings.addresses(), settings.leaderFirst() && tokens == null, settings.zone());
    this.transport = new Transport(settings, HttpClient.Builder::build, endpoints::failed);
    byte[] random = new byte[12];
    new SecureRandom().nextBytes(random);
    this.idPrefix = HexFormat.of().formatHex(random) + "-";
  }

  /** The latest position in any response so far; null before the first. */
  @Nullable
  Position position() {
    return position.get();
  }

  /** Returns the body of the 200 response, or throws {@link SpikeException}. */
  byte[] call(Operation operation, CallOptions options) {
    String requestId = options.requestId();
    if (requestId == null)
      requestId = newRequestId();
    String token = currentToken();
    Duration limit = options.deadline();
    long end = System.nanoTime() + (limit == null ? settings.deadline() : limit).toNanos();
    Call call = new Call(operation, requestId, options, end, token);
    return observe(call, call::run);
  }

  /**
   * Makes one attempt at one address and returns the response, whatever its status. Throws {@link SpikeException} if
   * there is none.
   */
  HttpResponse<byte[]> sendOnce(URI address, Operation operation) {
    String requestId = newRequestId();
    String token = settings.addresses().contains(address) ? currentToken() : "";
    long end = System.nanoTime() + settings.attemptTimeout().toNanos();
    Call call = new Call(operation, requestId, CallOptions.DEFAULT, end, token);
    return observe(call, () -> call.attemptOnce(address));
  }

  private String currentToken() {
    return tokens == null ? "" : checkedToken(tokens.token());
  }

  /** The JDK's own check of header values would quote the token in its exception. */
  static String checkedToken(String token) {
    for (int i = 0; i < token.length(); i++) {
      if (token.charAt(i) <= ' ' || token.charAt(i) > '~')
        throw new IllegalArgumentException("the token contains whitespace or a character that is not printable ASCII");
    }
    return token;
  }

  private <T> T observe(Call call, Supplier<T> work) {
    long start = System.nanoTime();
    String endpoint = call.operation.endpoint().target();
    try {
      T result = work.get();
      observer.completed(endpoint, Duration.ofNanos(System.nanoTime() - start), call.attempts, null);
      return result;
    } catch (SpikeException e) {
      observer.completed(endpoint, Duration.ofNanos(System.nanoTime() - start), call.attempts, e.kind());
      throw e;
    }
  }

  /** Generates a unique request ID. */
  String newRequestId() {
    return idPrefix + idCounter.incrementAndGet();
  }

  /** The exception for a 200 response that ended with an error partway through. */
  static SpikeException streamFailure(ErrorCode code, String text, String requestId) {
    Failure failure = new Failure(URI.create(""), text, OK, code, null, Verdict.FINAL, null);
    return new SpikeException(text, kind(code.status(), failure), failure, requestId, false);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    transport.close();
  }

  /** The state of one call. */
  private final class Call {

    private final Operation operation;
    private final String requestId;
    private final CallOptions options;
    private final long end;
    private final Set<URI> tried = new HashSet<>();
    /** The last failure of each address, oldest first. */
    private final SequencedMap<URI, Failure> failures = new LinkedHashMap<>();
    private boolean outcomeUnknown;
    private long retries;
    private int attempts;
    /** The decision that all addresses share in this round, if any; null before the first attempt. */
    private @Nullable Verdict commonVerdict;
    private boolean verdictsDiffer;
    /** Empty for none. */
    private String token;
    private boolean tokenReplaced;

    Call(Operation operation, String requestId, CallOptions options, long end, String token) {
      this.token = token;
      this.operation = operation;
      this.requestId = requestId;
      this.options = options;
      this.end = end;
    }

    byte[] run() {
      Failure last = null;
      while (true) {
        checkOpen();
        URI address = endpoints.next(tried, operation.endpoint().prefersNearestNode());
        if (address == null) {
          if (last == null || isRetryFutile())
            throw failed(last);
          pauseBetweenRounds(last);
          continue;
        }
        if (last != null && remaining() <= 0)
          throw failed(last);
        Result result = attempt(address);
        Failure failure = result.failure;
        if (failure == null)
          return result.body;
        if (failure.isInvalidToken() && replaceToken(failure))
          continue;
        recordFailure(address, failure);
        if (failure.verdict() != Verdict.FINAL)
          checkOpen();
        if (isBodyConsumed())
          throw failed(failure);
        if (failure.verdict() == Verdict.FINAL)
          throw failed(failure);
        // An attempt cut short by the deadline is less informative than the previous response.
        if (last == null || failure.status() != 0 || remaining() > 0)
          failures.putLast(address, failure);
        last = mostInformative();
      }
    }

    /** Whether to retry with another token; a call does so at most once. */
    private boolean replaceToken(Failure rejection) {
      if (tokens == null || tokenReplaced)
        return false;
      tokenReplaced = true;
      String rejected = token;
      tokens.invalidate(rejected);
      if (isBodyConsumed())
        return false;
      try {
        token = currentToken();
      } catch (SpikeException e) {
        // The login's exception would hide that an earlier attempt may have taken effect.
        throw outcomeUnknown ? failed(rejection) : e;
      }
      return !token.equals(rejected) && remaining() > 0;
    }

    /** A node that responds knows why the cluster does not serve; a refused connection says only that one node is down. */
    private Failure mostInformative() {
      Failure best = failures.sequencedValues().getLast();
      for (Failure failure : failures.sequencedValues().reversed()) {
        if (failure.status() != 0)
          return failure;
        if (isUnreachable(best))
          best = isUnreachable(failure) ? best : failure;
      }
      return best;
    }

    private static boolean isUnreachable(Failure failure) {
      return failure.status() == 0 && failure.verdict() == Verdict.ELSEWHERE;
    }

    /** In the first seconds without a quorum, a live node still waits for an election and does not respond in time. */
    private boolean suggestsLostQuorum(Failure last) {
      boolean timedOut = last.reason() == Reason.TIMEOUT
          || (last.cause() instanceof HttpTimeoutException && !isUnreachable(last));
      return timedOut && 2 * failures.values().stream().filter(Call::isUnreachable).count() > failures.size();
    }

    HttpResponse<byte[]> attemptOnce(URI address) {
      attempts++;
      try {
        HttpResponse<byte[]> response = transport.send(address, () -> request(address), operation.streamed(),
            attemptTimeoutNanos());
        endpoints.responded(address);
        return response;
      } catch (IOException | UnresolvedAddressException e) {
        checkOpen();
        throw failed(noResponse(address, e));
      } catch (InterruptedException e) {
        throw interrupted(address, e);
      }
    }

    /** Reports a closed client as such, instead of blaming the cluster. */
    private void checkOpen() {
      if (!closed)
        return;
      String text = "the client is closed";
      Failure failure = new Failure(URI.create(""), text, 0, ErrorCode.GEN_GENERAL_FAILURE, null, Verdict.FINAL, null);
      throw new SpikeException(text, Kind.UNAVAILABLE, failure, requestId, outcomeUnknown);
    }

    /** Whether the request body can no longer be resent. */
    private boolean isBodyConsumed() {
      return operation.streamed() != null && !operation.streamed().canRepeat();
    }

    /** The timeout of an attempt; a streamed body is given more time. */
    private long attemptTimeoutNanos() {
      return operation.streamed() != null && operation.streamed().isLarge()
          ? CallOptions.MAX_DEADLINE.toNanos()
          : Math.min(remaining(), settings.attemptTimeout().toNanos());
    }

    private void recordFailure(URI address, Failure failure) {
      tried.add(address);
      if (failure.verdict() == Verdict.UNKNOWN)
        outcomeUnknown = true;
      if (commonVerdict == null) {
        commonVerdict = failure.verdict();
      } else if (commonVerdict != failure.verdict()) {
        verdictsDiffer = true;
      }
    }

    /** Whether another round would end the same way or cost too much, such as resending a large body for minutes. */
    private boolean isRetryFutile() {
      if (operation.streamed() != null && outcomeUnknown)
        return true;
      return !verdictsDiffer
          && (commonVerdict == Verdict.UNINITIALIZED || commonVerdict == Verdict.UNTRUSTED && settings.oneShot());
    }

    private void pauseBetweenRounds(Failure last) {
      long nanos = BACKOFF.delay(retries++).toNanos();
      if (remaining() <= nanos)
        throw failed(last);
      try {
        Thread.sleep(Duration.ofNanos(nanos));
      } catch (InterruptedException e) {
        throw interrupted(last.address(), e);
      }
      tried.clear();
      commonVerdict = null;
      verdictsDiffer = false;
    }

    private Result attempt(URI address) {
      attempts++;
      HttpResponse<byte[]> response;
      try {
        response = transport.send(address, () -> request(address), operation.streamed(), attemptTimeoutNanos());
      } catch (IOException | UnresolvedAddressException e) {
        return new Result(EMPTY, noResponse(address, e));
      } catch (InterruptedException e) {
        throw interrupted(address, e);
      }
      endpoints.responded(address);
      response.headers().firstValue(Headers.LEADER).ifPresent(endpoints::learnLeader);
      response.headers().firstValue(Headers.MEMBERS).ifPresent(endpoints::learnMembers);
      response.headers().firstValue(Headers.POSITION).ifPresent(this::learnPosition);
      return response.statusCode() == OK
          ? new Result(response.body(), null)
          : new Result(EMPTY, errorResponse(address, response));
    }

    private HttpRequest request(URI address) {
      long timeout = Math.max(1, attemptTimeoutNanos());
      HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(address + operation.target()))
          .timeout(Duration.ofNanos(timeout)).header(Headers.REQUEST_ID, requestId);
      if (!token.isEmpty())
        builder.header("Authorization", "Bearer " + token);
      AsOf asOf = options.asOf();
      if (asOf != null)
        builder.header(Headers.AS_OF, asOf.toString());
      if (!options.consistency().equals(Consistency.LINEARIZABLE))
        builder.header(Headers.CONSISTENCY, options.consistency().toString());
      StreamedCall streamed = operation.streamed();
      if (streamed != null && !streamed.hasBody())
        return builder.version(HttpClient.Version.HTTP_1_1).build();
      if (streamed != null) {
        // A large stream would delay small requests that share its connection.
        return builder.version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", operation.endpoint().requestContentType())
            .expectContinue(streamed.isLarge())
            .POST(streamed.body()).build();
      }
      byte[] body = operation.body();
      return body == null
          ? builder.build()
          : builder.header("Content-Type", operation.endpoint().requestContentType())
              .POST(HttpRequest.BodyPublishers.ofByteArray(body))
              .build();
    }

    private long remaining() {
      return end - System.nanoTime();
    }

    private void learnPosition(String text) {
      try {
        Position seen = Position.parse(text);
        position.accumulateAndGet(seen, (a, b) -> a == null || b != null && b.compareTo(a) > 0 ? b : a);
      } catch (IllegalArgumentException _) {
        // The position is only informational; the response is still valid.
        return;
      }
    }

    private SpikeException failed(@Nullable Failure failure) {
      Failure last = failure != null
          ? failure
          : new Failure(settings.addresses().getFirst(), "was not contacted", 0, ErrorCode.GEN_GENERAL_FAILURE, null,
              Verdict.ELSEWHERE, null);
      boolean unknown = outcomeUnknown || last.verdict() == Verdict.UNKNOWN;
      String text = last.address().getAuthority() + " " + last.text();
      if (settings.addresses().size() > 1 && last.verdict() != Verdict.FINAL) {
        text = "the request failed on all " + settings.addresses().size() + " addresses; " + text;
      }
      if (suggestsLostQuorum(last)) {
        return new SpikeException(
            text + "; most nodes are unreachable, so the cluster may have lost quorum: run 'spike status'",
            Kind.NOT_READY, last, requestId, unknown);
      }
      return new SpikeException(text, kind(last.status(), last), last, requestId, unknown);
    }

    private SpikeException interrupted(URI address, InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed(new Failure(address, "had not responded when the thread was interrupted", 0,
          ErrorCode.GEN_GENERAL_FAILURE, null, Verdict.UNKNOWN, e));
    }
  }

  private record Result(byte[] body, @Nullable Failure failure) {}

  private static Kind kind(int status, Failure failure) {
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

  private static Failure errorResponse(URI address, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    Reason reason = status == 503 ? Reason.fromWire(response.headers().firstValue(Headers.REASON).orElse(null)) : null;
    Verdict verdict = switch (status) {
      case 502, 504 -> Verdict.UNKNOWN;
      case 503 -> reason == Reason.UNINITIALIZED
          ? Verdict.UNINITIALIZED
          : reason == Reason.TIMEOUT ? Verdict.UNKNOWN : Verdict.ELSEWHERE;
      default -> Verdict.FINAL;
    };
    String neighbour = neighbour(response);
    String text = response.headers().firstValue(Headers.MESSAGE).map(message -> Failure.RESPONDED + message)
        .orElseGet(() -> "responded with status " + status + (reason == null ? "" : " (" + reason.wire() + ")"))
        + (neighbour == null ? "" : "; did you mean '" + neighbour + "'?");
    return new Failure(address, text, status, code(response), reason, verdict, currentVersion(response), neighbour,
        null);
  }

  private static @Nullable String neighbour(HttpResponse<byte[]> response) {
    String path = response.headers().firstValue(Headers.NEIGHBOUR).orElse(null);
    try {
      return path == null ? null : URLDecoder.decode(path, UTF_8);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static long currentVersion(HttpResponse<byte[]> response) {
    try {
      return response.headers().firstValueAsLong(Headers.CURRENT_VERSION).orElse(-1);
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  private static ErrorCode code(HttpResponse<byte[]> response) {
    if (!CODE_IN_BODY_STATUSES.contains(response.statusCode()))
      return ErrorCode.fromStatus(response.statusCode());
    try {
      ErrorCode bodyCode = EmptyCodecs.ANSWER.decode(response.body()).err();
      return bodyCode == null ? ErrorCode.GEN_GENERAL_FAILURE : bodyCode;
    } catch (BadMessageException _) {
      return ErrorCode.GEN_GENERAL_FAILURE;
    }
  }

  private Failure noResponse(URI address, Exception e) {
    return switch (e) {
      case HttpConnectTimeoutException _ ->
        noResponse(address, "did not accept the connection before the timeout", Verdict.ELSEWHERE, e);
      case HttpTimeoutException _ -> noResponse(address, "did not respond before the timeout", Verdict.UNKNOWN, e);
      case ConnectException _ -> noResponse(address, "refused the connection", Verdict.ELSEWHERE, e);
      case UnresolvedAddressException _ -> noResponse(address, "cannot be resolved in DNS", Verdict.ELSEWHERE, e);
      // The node responded, so the request may have taken effect.
      case SSLPeerUnverifiedException _ ->
        noResponse(address, "responded, but its certificate is no longer trusted: " + describe(e), Verdict.UNKNOWN, e);
      case SSLException tls when tokens != null && isRefusal(tls) -> noResponse(address, "failed the TLS handshake: "
          + describe(e) + "; check the CA bundle, the trust root, and that this port is the token listener",
          Verdict.UNTRUSTED, e);
      case SSLException tls when isRefusal(tls) ->
        noResponse(address, "failed mutual TLS authentication with this client: " + describe(e),
            Verdict.UNTRUSTED, e);
      default -> noResponse(address, "closed the connection without a response", Verdict.UNKNOWN, e);
    };
  }

  private static Failure noResponse(URI address, String text, Verdict verdict, Exception e) {
    return new Failure(address, text, 0, ErrorCode.GEN_GENERAL_FAILURE, null, verdict, e);
  }

  /**
   * Whether either side rejected the other's certificate, as opposed to the connection closing during the handshake.
   */
  private static boolean isRefusal(SSLException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      String text = cause.getMessage();
      if (cause instanceof CertificateException || text != null && text.contains("fatal alert"))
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
