package io.spike.client;

import io.spike.identity.dns.ResolvingHttpClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP client with its connections, and a count of its requests in flight, so that it can be replaced without
 * aborting them. {@code users} is that count, and is negative once the pool is to close after the last request.
 * Thread-safe.
 */
final class HttpConnectionPool {

  private static final int RETIRED = Integer.MIN_VALUE;
  private static final Duration MAX_AGE = Duration.ofMinutes(20);
  private static final int LIFETIME_DIVISOR = 3;
  private static final Duration REPLACEMENT_DELAY = Duration.ofSeconds(1);

  private final ResolvingHttpClient client;
  private final HttpClient.Version version;
  private final Duration maxSilence;
  private final Consumer<URI> onUnreachable;
  private final Consumer<HttpConnectionPool> onShutdown;
  private final Map<LimiterKey, ConnectionLimiter> limiters = new ConcurrentHashMap<>();
  private final AtomicInteger users = new AtomicInteger();
  /** The {@link System#nanoTime} at which to replace this pool; 0 until known. */
  private final AtomicLong replaceAtNanos = new AtomicLong();

  /** Requests that may share connections. */
  private record LimiterKey(URI address, HttpClient.Version version) {}

  /**
   * Takes ownership of {@code client}.
   *
   * @param maxSilence how long an address may leave requests without a response before it is considered dead
   * @param onUnreachable called with an address that has become unusable
   * @param onShutdown called when the pool has closed, possibly twice
   */
  HttpConnectionPool(ResolvingHttpClient client, HttpClient.Version version, Duration maxSilence,
      Consumer<URI> onUnreachable,
      Consumer<HttpConnectionPool> onShutdown) {
    this.client = client;
    this.version = version;
    this.maxSilence = maxSilence;
    this.onUnreachable = onUnreachable;
    this.onShutdown = onShutdown;
  }

  /** As {@link Transport#send}. */
  HttpResponse<byte[]> send(URI address, Supplier<HttpRequest> request, HttpResponse.BodyHandler<byte[]> handler,
      @Nullable StreamedCall streamed, long timeout) throws IOException, InterruptedException {
    LimiterKey key = new LimiterKey(address, streamed == null ? version : HttpClient.Version.HTTP_1_1);
    ConnectionLimiter limiter = limiters.get(key);
    if (limiter == null)
      limiter = limiters.computeIfAbsent(key, HttpConnectionPool::newLimiter);
    // Keep half of the timeout for the response: a request sent too late wastes work and has an unknown outcome.
    limiter.acquirePermit(timeout / 2);
    long acquiredNanos = System.nanoTime();
    ConnectionLimiter acquiredLimiter = limiter;
    AtomicBoolean holdsPermit = new AtomicBoolean(true);
    // A long-running stream releases its permit as soon as it is connected.
    if (streamed != null) {
      streamed.onConnected(() -> {
        if (holdsPermit.getAndSet(false))
          acquiredLimiter.onStreamConnected();
      });
    }
    try {
      HttpResponse<byte[]> response = client.send(request.get(), handler);
      if (holdsPermit.getAndSet(false))
        limiter.onResponse(response);
      return response;
    } catch (IOException | UnresolvedAddressException e) {
      boolean timedOut = e instanceof HttpTimeoutException;
      boolean unresponsive = timedOut && limiter.isUnresponsive(maxSilence);
      // A timeout with little time left says nothing about the address, unless no other request gets a response either.
      if (timedOut ? unresponsive || System.nanoTime() - acquiredNanos >= maxSilence.toNanos() : isUnreachable(e)) {
        onUnreachable.accept(address);
        if (limiters.replace(key, limiter, newLimiter(key)))
          limiter.fail();
      }
      // The JDK client resets a stream that timed out but keeps using the connection, which may be dead.
      if (unresponsive && key.version == HttpClient.Version.HTTP_2 && !(e instanceof HttpConnectTimeoutException))
        replaceAtNanos.set(System.nanoTime() - 1 | 1);
      throw e;
    } finally {
      if (holdsPermit.getAndSet(false))
        limiter.onNoResponse();
    }
  }

  private static ConnectionLimiter newLimiter(LimiterKey key) {
    return new ConnectionLimiter(key.version == HttpClient.Version.HTTP_2);
  }

  /** Whether the other connections to the address are probably dead too. One closed connection does not imply that. */
  private static boolean isUnreachable(Exception e) {
    return e instanceof ConnectException || e instanceof SSLException || e instanceof UnresolvedAddressException
        || e instanceof UnknownHostException;
  }

  /**
   * Nodes close a connection no earlier than after 30 minutes or 3/8 of its certificates' lifetime. All requests
   * sharing it would then start handshakes at once, so the pool is replaced earlier and the new one ramps up through
   * its limiter.
   *
   * @param sentNanos when the request began; the node counts from the connection's start, not from its first response
   */
  void onResponse(HttpResponse<?> response, long sentNanos) {
    if (response.version() != HttpClient.Version.HTTP_2 || replaceAtNanos.get() != 0)
      return;
    SSLSession session = response.sslSession().orElseThrow();
    long lifetime = Math.min(lifetimeMillis(session.getLocalCertificates()), lifetimeMillis(peerCertificates(session)));
    long age = Math.clamp(lifetime / LIFETIME_DIVISOR, 0, MAX_AGE.toMillis());
    replaceAtNanos.compareAndSet(0, sentNanos + TimeUnit.MILLISECONDS.toNanos(age) | 1);
  }

  private static Certificate @Nullable [] peerCertificates(SSLSession session) {
    try {
      return session.getPeerCertificates();
    } catch (SSLPeerUnverifiedException ignored) {
      return null;
    }
  }

  private static long lifetimeMillis(Certificate @Nullable [] chain) {
    return chain != null && chain.length > 0 && chain[0] instanceof X509Certificate leaf
        ? leaf.getNotAfter().getTime() - System.currentTimeMillis()
        : Long.MAX_VALUE;
  }

  /** Whether new requests should use new connections. */
  boolean isDueForReplacement() {
    long at = replaceAtNanos.get();
    return at != 0 && System.nanoTime() - at > 0;
  }

  /** Postpones replacement by one second. */
  void postponeReplacement() {
    replaceAtNanos.set(System.nanoTime() + REPLACEMENT_DELAY.toNanos() | 1);
  }

  /** Registers a request until {@link #release}; returns false if the pool is retired. */
  boolean acquire() {
    int currentUsers;
    do {
      currentUsers = users.get();
      if (currentUsers < 0)
        return false;
    } while (!users.compareAndSet(currentUsers, currentUsers + 1));
    return true;
  }

  void release() {
    if (users.decrementAndGet() == RETIRED)
      shutDown();
  }

  /** Stops accepting requests and closes after the last one in flight. */
  void retire() {
    int before = users.getAndUpdate(count -> count < 0 ? count : count + RETIRED);
    if (before == 0)
      shutDown();
  }

  /** Closes immediately, aborting requests in flight. */
  void shutDown() {
    client.shutdownNow();
    limiters.values().forEach(ConnectionLimiter::fail);
    onShutdown.accept(this);
  }

  /** Waits for shutdown; otherwise the selector thread delays process exit by 300 ms. */
  void awaitShutdown(Duration limit) throws InterruptedException {
    client.awaitTermination(limit);
  }
}
