package io.spike.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets as many requests to one address go at a time as there are connections known to work, and a few more. If all
 * callers went ahead at once on an address without connections, each would begin a handshake, all would be slow, time out
 * and begin anew; behind the gate the first connections carry everybody while others are added. Once HTTP/2 is spoken one
 * connection carries them all, as many at a time as a node lets it. Thread-safe.
 */
final class ConnectionGate {

  private static final int HANDSHAKES = 8;
  /** Where one will do: a second goes on while the first waits for a slow answer. */
  private static final int HANDSHAKES_OF_ONE = 2;
  private static final int MAX_CONNECTIONS = 1024;
  /** Half of what a node takes on one connection: the JDK's client fails what is above that. */
  private static final int STREAMS = 512;
  private static final int EVERYBODY = 1 << 20;

  private final int handshakes;
  private final Semaphore permits;
  private final AtomicBoolean multiplexed = new AtomicBoolean();
  private final Set<String> connections = ConcurrentHashMap.newKeySet();
  /** When somebody began to wait for the next answer, as {@link System#nanoTime} counts; 0 while nobody has. */
  private final AtomicLong silentSince = new AtomicLong();
  private volatile boolean failed;

  /** @param multiplexing whether a connection is to carry many requests at a time */
  ConnectionGate(boolean multiplexing) {
    this.handshakes = multiplexing ? HANDSHAKES_OF_ONE : HANDSHAKES;
    this.permits = new Semaphore(handshakes, true);
  }

  /**
   * Waits for a turn; {@link #answered}, {@link #connected} or {@link #unanswered} ends it.
   *
   * @param patience nanoseconds
   * @throws IOException when it took longer, or the address failed meanwhile; nothing was sent then
   */
  void enter(long patience) throws IOException, InterruptedException {
    if (!permits.tryAcquire(patience, TimeUnit.NANOSECONDS)) {
      throw new HttpConnectTimeoutException("too many requests wait for a connection");
    }
    if (failed)
      throw new ConnectException("the address has just failed");
    silentSince.compareAndSet(0, System.nanoTime() | 1);
  }

  /** Ends a turn with an answer: its connection works, unless the server ends it. */
  void answered(HttpResponse<?> answer) {
    silentSince.set(0);
    if (answer.version() == HttpClient.Version.HTTP_2) {
      permits.release(multiplexed.compareAndSet(false, true) ? 1 + STREAMS - handshakes : 1);
      return;
    }
    String connection = answer.connectionLabel().orElse("");
    int turns = 1;
    if (connections.size() < MAX_CONNECTIONS && connections.add(connection))
      turns++;
    boolean ends = answer.headers().firstValue("connection").orElse("").equalsIgnoreCase("close");
    if (ends && connections.remove(connection))
      turns--;
    permits.release(turns);
  }

  /** Ends a turn before its answer: the address lives, and the connection is not for others. */
  void connected() {
    silentSince.set(0);
    permits.release();
  }

  /** Ends a turn without an answer. */
  void unanswered() {
    permits.release();
  }

  /** Whether somebody has waited for so long while nobody had an answer. What nobody asks is no silence. */
  boolean isMute(Duration silence) {
    long since = silentSince.get();
    return since != 0 && System.nanoTime() - since >= silence.toNanos();
  }

  /** The address is not to be used through this gate any more: who waits learns it at once. */
  synchronized void fail() {
    if (failed)
      return;
    failed = true;
    permits.release(EVERYBODY);
  }
}
