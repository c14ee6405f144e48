package io.spike.client;

import io.spike.api.Backoff;
import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.Routes;
import io.spike.client.AttemptFailure.RetryDecision;
import io.spike.client.SpikeException.Kind;
import io.spike.identity.Identity;
import io.spike.identity.dns.AddressRefresher;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries an operation across nodes under one request ID until it gets a final response or the deadline passes. Each
 * round tries every address once without pausing; a short pause separates rounds. Thread-safe.
 */
final class RetryingCaller implements AutoCloseable {

  private static final byte[] EMPTY = {};
  private static final int OK = 200;
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(10), Duration.ofMillis(200)).withJitter(0.5, 1);

  private final ClientSettings settings;
  private final CallObserver observer;
  private final AddressRefresher refresher = new AddressRefresher();
  private final NodeSelector nodeSelector;
  private final Transport transport;
  /** Null for mutual TLS. */
  private final @Nullable TokenSource tokens;
  private final String idPrefix;
  private final AtomicLong idCounter = new AtomicLong();
  private final AtomicReference<@Nullable Position> latestPosition = new AtomicReference<>();
  private final OpenCaches caches = new OpenCaches();
  private final Consumer<Identity> withdrawalListener = identity -> {
    if (identity.isWithdrawn())
      caches.clear();
  };
  private volatile boolean closed;

  /** A 200 response, with its position if it has one. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Response(byte[] body, @Nullable Position position) {}

  RetryingCaller(ClientSettings settings, CallObserver observer) {
    this.observer = observer;
    this.settings = settings;
    this.tokens = settings.credentials() instanceof Credentials.Token token ? token.source() : null;
    // Leader and member hints name mutual TLS ports, and a token must go only to the configured addresses.
    this.nodeSelector = new NodeSelector(settings.addresses(), settings.leaderFirst() && tokens == null,
        settings.zone(), this::trackAddresses);
    this.transport = new Transport(settings, HttpClient.Builder::build, nodeSelector::recordFailure);
    trackAddresses(settings.addresses());
    byte[] random = new byte[12];
    new SecureRandom().nextBytes(random);
    this.idPrefix = HexFormat.of().formatHex(random) + "-";
    if (settings.credentials() instanceof Credentials.Svid svid)
      svid.source().onChange(withdrawalListener);
  }

  private void trackAddresses(List<URI> addresses) {
    if (settings.hostTrust().isEmpty())
      refresher.track(addresses);
  }

  ClientSettings settings() {
    return settings;
  }

  OpenCaches caches() {
    return caches;
  }

  /** The latest position in any response so far; null before the first. */
  @Nullable
  Position position() {
    return latestPosition.get();
  }

  /** Null if the text is invalid: the position is only informational, and the response is still valid. */
  @Nullable
  Position learnPosition(String text) {
    try {
      Position seen = Position.parse(text);
      latestPosition.accumulateAndGet(seen, (a, b) -> a == null || b != null && b.compareTo(a) > 0 ? b : a);
      return seen;
    } catch (IllegalArgumentException ignored) {
      return null;
    }
  }

  /** Returns the body of the 200 response, or throws {@link SpikeException}. */
  byte[] call(Operation operation, CallOptions options) {
    Call call = newCall(operation, options);
    return observe(call, call::run);
  }

  /** Like {@link #call}, with the position of this very response. */
  Response callWithPosition(Operation operation, CallOptions options) {
    return newCall(operation, options).send();
  }

  /** For a background stream, whose duration and cancellation would distort the application's metrics. */
  void callUnobserved(Operation operation) {
    newCall(operation, CallOptions.DEFAULT).run();
  }

  Call newCall(Operation operation, CallOptions options) {
    String requestId = options.requestId();
    if (requestId == null)
      requestId = newRequestId();
    String token = currentToken();
    long deadlineNanos = System.nanoTime() + timeLimit(options).toNanos();
    return new Call(operation, requestId, options, deadlineNanos, token);
  }

  /**
   * Makes one attempt at one address and returns the response, whatever its status. Throws {@link SpikeException} if
   * there is none.
   */
  HttpResponse<byte[]> sendOnce(URI address, Operation operation) {
    String requestId = newRequestId();
    String token = settings.addresses().contains(address) ? currentToken() : "";
    long deadlineNanos = System.nanoTime() + settings.attemptTimeout().toNanos();
    Call call = new Call(operation, requestId, CallOptions.DEFAULT, deadlineNanos, token);
    return observe(call, () -> call.attemptOnce(address));
  }

  private Duration timeLimit(CallOptions options) {
    Duration limit = options.deadline();
    return limit == null ? settings.deadline() : limit;
  }

  private String currentToken() {
    return tokens == null ? "" : requireValidToken(tokens.token());
  }

  /** The JDK's own check of header values would quote the token in its exception. */
  static String requireValidToken(String token) {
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
    AttemptFailure failure = new AttemptFailure(URI.create(""), text, OK, code, null, RetryDecision.FINAL, null);
    return new SpikeException(text, AttemptFailures.kind(code.status(), failure), failure, requestId, false);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    caches.close();
    if (settings.credentials() instanceof Credentials.Svid svid)
      svid.source().removeListener(withdrawalListener);
    refresher.close();
    transport.close();
  }

  /** The state of one call. */
  final class Call {

    private final Operation operation;
    private final String requestId;
    private final CallOptions options;
    private final long deadlineNanos;
    private final Set<URI> triedAddresses = new HashSet<>();
    /** The last failure of each address, oldest first. */
    private final SequencedMap<URI, AttemptFailure> failures = new LinkedHashMap<>();
    private boolean outcomeUnknown;
    private long retries;
    private int attempts;
    /**
     * Half of the time that this call has lost to timeouts. Attempts get at least this long: the first ones pass over a
     * dead node quickly, and later ones wait for a slow one.
     */
    private long extendedTimeoutNanos;
    /** The decision that all addresses share in this round, if any; null before the first attempt. */
    private @Nullable RetryDecision commonDecision;
    private boolean decisionsDiffer;
    /** Empty for none. */
    private String token;
    private boolean tokenReplaced;
    private boolean waitsForRateLimit;
    private URI lastAddress = settings.addresses().getFirst();
    /** The position in the last response. */
    private @Nullable Position position;

    Call(Operation operation, String requestId, CallOptions options, long deadlineNanos, String token) {
      this.token = token;
      this.operation = operation;
      this.requestId = requestId;
      this.options = options;
      this.deadlineNanos = deadlineNanos;
    }

    byte[] run() {
      AttemptFailure lastFailure = null;
      while (true) {
        checkOpen();
        URI address = nodeSelector.next(triedAddresses, operation.endpoint().prefersNearestNode());
        if (address == null) {
          if (lastFailure == null || isRetryFutile(lastFailure))
            throw toException(lastFailure);
          pauseBetweenRounds(lastFailure);
          continue;
        }
        if (lastFailure != null && remainingNanos() <= 0)
          throw toException(lastFailure);
        Result result = attempt(address);
        AttemptFailure failure = result.failure;
        if (failure == null)
          return result.body;
        if (failure.isInvalidToken()) {
          // Before the next login, whose failure could look like an outage.
          caches.clear();
          if (replaceToken(failure))
            continue;
        }
        if (skipOlderNode(address, failure))
          continue;
        if (waitsForRateLimit && failure.code() == ErrorCode.TENANT_RATE_REACHED) {
          pauseBetweenRounds(failure);
          continue;
        }
        recordFailure(address, failure);
        if (failure.retryDecision() != RetryDecision.FINAL)
          checkOpen();
        if (isBodyConsumed())
          throw toException(failure);
        if (failure.retryDecision() == RetryDecision.FINAL)
          throw toException(failure);
        // An attempt cut short by the deadline is less informative than the previous response.
        // The JDK's HTTP client times out up to a millisecond early.
        if (lastFailure == null || failure.status() != 0 || remainingNanos() > Duration.ofMillis(1).toNanos())
          failures.putLast(address, failure);
        lastFailure = mostInformativeFailure();
      }
    }

    Response send() {
      return new Response(observe(this, this::run), position);
    }

    /** Continues after an attempt that was made elsewhere. It waits for the tenant's rate limit, which a batch reaches soon. */
    Call resume(boolean isOutcomeUnknown) {
      outcomeUnknown = isOutcomeUnknown;
      waitsForRateLimit = true;
      return this;
    }

    URI lastAddress() {
      return lastAddress;
    }

    /** Whether an attempt may have taken effect without a response. */
    boolean isOutcomeUnknown() {
      return outcomeUnknown;
    }

    /** Operators use the upgrade routes while only some nodes have them. Returns whether to try another node. */
    private boolean skipOlderNode(URI address, AttemptFailure failure) {
      if (failure.status() != 400 || !operation.target().startsWith(Routes.UPGRADE))
        return false;
      triedAddresses.add(address);
      return nodeSelector.next(triedAddresses, false) != null;
    }

    /** Whether to retry with another token; a call does so at most once. */
    private boolean replaceToken(AttemptFailure rejection) {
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
        throw outcomeUnknown ? toException(rejection) : e;
      }
      return !token.equals(rejected) && remainingNanos() > 0;
    }

    /** A node that responds knows why the cluster does not serve; a refused connection says only that one node is down. */
    private AttemptFailure mostInformativeFailure() {
      for (AttemptFailure failure : failures.values()) {
        // A node that has missed the seal must not make it look like an outage.
        if (failure.errorCause() == ErrorCause.SEALED_BY_OPERATOR)
          return failure;
      }
      AttemptFailure best = failures.sequencedValues().getLast();
      for (AttemptFailure failure : failures.sequencedValues().reversed()) {
        if (failure.status() != 0)
          return failure;
        if (isUnreachable(best))
          best = isUnreachable(failure) ? best : failure;
      }
      return best;
    }

    private static boolean isUnreachable(AttemptFailure failure) {
      return failure.status() == 0 && failure.retryDecision() == RetryDecision.TRY_ANOTHER_NODE;
    }

    /** In the first seconds without a quorum, a live node still waits for an election and does not respond in time. */
    private boolean suggestsLostQuorum(AttemptFailure lastFailure) {
      boolean timedOut = lastFailure.reason() == Reason.TIMEOUT
          || (lastFailure.cause() instanceof HttpTimeoutException && !isUnreachable(lastFailure));
      return timedOut && 2 * failures.values().stream().filter(Call::isUnreachable).count() > failures.size();
    }

    HttpResponse<byte[]> attemptOnce(URI address) {
      attempts++;
      try {
        HttpResponse<byte[]> response = transport.send(address, () -> request(address), operation.streamed(),
            attemptTimeoutNanos());
        nodeSelector.recordResponse(address);
        return response;
      } catch (IOException | UnresolvedAddressException e) {
        checkOpen();
        throw toException(AttemptFailures.noResponse(address, e, settings));
      } catch (InterruptedException e) {
        throw interruptedError(address, e);
      }
    }

    /** Reports a closed client as such, instead of blaming the cluster. */
    private void checkOpen() {
      if (!closed)
        return;
      String text = "the client is closed";
      AttemptFailure failure = new AttemptFailure(URI.create(""), text, 0, ErrorCode.GEN_GENERAL_FAILURE, null,
          RetryDecision.FINAL, null);
      throw new SpikeException(text, Kind.UNAVAILABLE, failure, requestId, outcomeUnknown);
    }

    /** Whether the request body can no longer be resent. */
    private boolean isBodyConsumed() {
      return operation.streamed() != null && !operation.streamed().canRetry();
    }

    /** The timeout of an attempt; a streamed body is given more time. */
    private long attemptTimeoutNanos() {
      long serverWait = operation.maxServerWait().toNanos();
      // A silent node must leave time for another one.
      if (settings.addresses().size() > 1)
        serverWait = Math.min(serverWait, timeLimit(options).toNanos() / 3 * 2);
      long timeout = Math.max(extendedTimeoutNanos, settings.attemptTimeout().toNanos());
      return operation.streamed() != null && operation.streamed().isLarge()
          ? CallOptions.MAX_DEADLINE.toNanos()
          : Math.min(remainingNanos(), Math.max(serverWait, timeout));
    }

    private void recordFailure(URI address, AttemptFailure failure) {
      triedAddresses.add(address);
      if (failure.retryDecision() == RetryDecision.UNKNOWN)
        outcomeUnknown = true;
      if (commonDecision == null) {
        commonDecision = failure.retryDecision();
      } else if (commonDecision != failure.retryDecision()) {
        decisionsDiffer = true;
      }
    }

    /** Whether another round would end the same way or cost too much, such as resending a large body for minutes. */
    private boolean isRetryFutile(AttemptFailure lastFailure) {
      if (operation.streamed() != null && outcomeUnknown)
        return operation.streamed().isLarge() || !(lastFailure.cause() instanceof HttpTimeoutException);
      return !decisionsDiffer
          && (commonDecision == RetryDecision.UNINITIALIZED
              || commonDecision == RetryDecision.UNTRUSTED && settings.oneShot());
    }

    private void pauseBetweenRounds(AttemptFailure lastFailure) {
      long nanos = BACKOFF.delay(retries++).toNanos();
      if (remainingNanos() <= nanos)
        throw toException(lastFailure);
      try {
        Thread.sleep(Duration.ofNanos(nanos));
      } catch (InterruptedException e) {
        throw interruptedError(lastFailure.address(), e);
      }
      triedAddresses.clear();
      commonDecision = null;
      decisionsDiffer = false;
    }

    private Result attempt(URI address) {
      attempts++;
      lastAddress = address;
      long start = System.nanoTime();
      HttpResponse<byte[]> response;
      try {
        response = transport.send(address, () -> request(address), operation.streamed(), attemptTimeoutNanos());
      } catch (IOException | UnresolvedAddressException e) {
        if (e instanceof HttpTimeoutException)
          extendedTimeoutNanos += (System.nanoTime() - start) / 2;
        if (e instanceof HttpConnectTimeoutException)
          transport.extendConnectTimeout(Duration.ofNanos(Math.min(extendedTimeoutNanos, remainingNanos())));
        return new Result(EMPTY, AttemptFailures.noResponse(address, e, settings));
      } catch (InterruptedException e) {
        throw interruptedError(address, e);
      }
      nodeSelector.recordResponse(address);
      response.headers().firstValue(Headers.LEADER).ifPresent(nodeSelector::learnLeader);
      response.headers().firstValue(Headers.MEMBERS).ifPresent(nodeSelector::learnMembers);
      String seen = response.headers().firstValue(Headers.POSITION).orElse("");
      position = seen.isEmpty() ? null : learnPosition(seen);
      return response.statusCode() == OK
          ? new Result(response.body(), null)
          : new Result(EMPTY,
              AttemptFailures.errorResponse(address, response.statusCode(), response.headers(), response.body()));
    }

    private HttpRequest request(URI address) {
      long timeout = Math.max(1, attemptTimeoutNanos());
      HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(address + operation.target()))
          .timeout(Duration.ofNanos(timeout));
      options.headers(requestId).forEach(builder::header);
      if (!token.isEmpty())
        builder.header("Authorization", "Bearer " + token);
      StreamedCall streamed = operation.streamed();
      // A large stream would delay small requests that share its connection.
      if (streamed != null)
        builder.version(HttpClient.Version.HTTP_1_1);
      if (streamed != null && streamed.hasBody()) {
        return builder.header("Content-Type", operation.endpoint().requestContentType())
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

    private long remainingNanos() {
      return deadlineNanos - System.nanoTime();
    }

    SpikeException toException(@Nullable AttemptFailure failure) {
      AttemptFailure lastFailure = failure != null
          ? failure
          : new AttemptFailure(settings.addresses().getFirst(), "was not contacted", 0, ErrorCode.GEN_GENERAL_FAILURE,
              null,
              RetryDecision.TRY_ANOTHER_NODE, null);
      boolean unknown = outcomeUnknown || lastFailure.retryDecision() == RetryDecision.UNKNOWN;
      String text = lastFailure.address().getAuthority() + " " + lastFailure.text();
      if (settings.addresses().size() > 1 && lastFailure.retryDecision() != RetryDecision.FINAL) {
        text = "the request failed on all " + settings.addresses().size() + " addresses; " + text;
      }
      if (suggestsLostQuorum(lastFailure)) {
        return new SpikeException(
            text + "; most nodes are unreachable, so the cluster may have lost quorum: run 'spike status'",
            Kind.NOT_READY, lastFailure, requestId, unknown);
      }
      return new SpikeException(text, AttemptFailures.kind(lastFailure.status(), lastFailure), lastFailure, requestId,
          unknown);
    }

    private SpikeException interruptedError(URI address, InterruptedException e) {
      Thread.currentThread().interrupt();
      return toException(new AttemptFailure(address, "had not responded when the thread was interrupted", 0,
          ErrorCode.GEN_GENERAL_FAILURE, null, RetryDecision.UNKNOWN, e));
    }
  }

  private record Result(byte[] body, @Nullable AttemptFailure failure) {}
}
