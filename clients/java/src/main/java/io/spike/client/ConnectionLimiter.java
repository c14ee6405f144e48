package io.spike.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits concurrent requests to one address to the number of working connections plus a few. Without the limit, all
 * callers of an unconnected address would start handshakes at once, time out and retry. With it, the first connections
 * serve everyone while more are added. Over HTTP/2, one connection carries all requests, up to the node's stream limit.
 * Thread-safe.
 */
final class ConnectionLimiter {

  private static final int MAX_HANDSHAKES = 8;
  /** Used when one connection is enough: a second request can proceed while the first awaits a slow response. */
  private static final int MULTIPLEXED_HANDSHAKES = 2;
  private static final int MAX_CONNECTIONS = 1024;
  /** Half of a node's stream limit per connection; the JDK client fails requests above that limit. */
  private static final int MAX_STREAMS = 512;
  private static final int ALL_PERMITS = 1 << 20;

  private final int handshakeLimit;
  private final Semaphore permits;
  private final AtomicBoolean hasHttp2Connection = new AtomicBoolean();
  private final Set<String> connections = ConcurrentHashMap.newKeySet();
  /** The {@link System#nanoTime} at which the wait for the next response began; 0 if no request is waiting. */
  private final AtomicLong waitingSinceNanos = new AtomicLong();
  private volatile boolean failed;

  /** @param multiplexing whether a connection carries concurrent requests */
  ConnectionLimiter(boolean multiplexing) {
    this.handshakeLimit = multiplexing ? MULTIPLEXED_HANDSHAKES : MAX_HANDSHAKES;
    this.permits = new Semaphore(handshakeLimit, true);
  }

  /**
   * Waits for a permit, which {@link #onResponse}, {@link #onStreamConnected} or {@link #onNoResponse} releases.
   *
   * @param timeout the timeout in nanoseconds
   * @throws IOException on timeout, or if the address failed meanwhile; nothing has been sent
   */
  void acquirePermit(long timeout) throws IOException, InterruptedException {
    if (!permits.tryAcquire(timeout, TimeUnit.NANOSECONDS)) {
      throw new HttpConnectTimeoutException("too many requests are waiting for a connection");
    }
    if (failed)
      throw new ConnectException("a connection to this address just failed");
    waitingSinceNanos.compareAndSet(0, System.nanoTime() | 1);
  }

  /** Releases a permit after a response. The connection counts as working unless the server closes it. */
  void onResponse(HttpResponse<?> response) {
    waitingSinceNanos.set(0);
    if (response.version() == HttpClient.Version.HTTP_2) {
      permits.release(hasHttp2Connection.compareAndSet(false, true) ? 1 + MAX_STREAMS - handshakeLimit : 1);
      return;
    }
    // Java 21 does not identify a response's connection, but each TLS 1.3 connection has its own session.
    String connection = response.sslSession().map(session -> HexFormat.of().formatHex(session.getId())).orElse("");
    int released = 1;
    if (connections.size() < MAX_CONNECTIONS && connections.add(connection))
      released++;
    boolean closing = response.headers().firstValue("connection").orElse("").equalsIgnoreCase("close");
    if (closing && connections.remove(connection))
      released--;
    permits.release(released);
  }

  /** Releases a permit before the response: the address is reachable, but the connection cannot be shared. */
  void onStreamConnected() {
    waitingSinceNanos.set(0);
    permits.release();
  }

  /** Releases a permit after a request that got no response. */
  void onNoResponse() {
    permits.release();
  }

  /** Whether a request has waited this long without any request getting a response. Idle time does not count. */
  boolean isUnresponsive(Duration maxWait) {
    long since = waitingSinceNanos.get();
    return since != 0 && System.nanoTime() - since >= maxWait.toNanos();
  }

  /** Marks the address as failed and wakes all waiters. */
  synchronized void fail() {
    if (failed)
      return;
    failed = true;
    permits.release(ALL_PERMITS);
  }
}
