package io.spike.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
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
 * One client of the JDK and the requests that use it: {@code users} counts them, negative once it is to end with the last. Thread-safe.
 */
final class Pool {

  private static final int RETIRED = Integer.MIN_VALUE;
  private static final Duration MAX_AGE = Duration.ofMinutes(20);
  private static final int LIFE_PARTS = 3;
  private static final Duration POSTPONED = Duration.ofSeconds(1);

  private final HttpClient client;
  private final Duration longestSilence;
  private final Consumer<URI> onGone;
  private final Consumer<Pool> onEnd;
  private final Map<Way, ConnectionGate> gates = new ConcurrentHashMap<>();
  private final AtomicInteger users = new AtomicInteger();
  /** When to begin anew, as {@link System#nanoTime} counts; 0 while nothing is known. */
  private final AtomicLong due = new AtomicLong();

  /** Requests that may share connections. */
  private record Way(URI address, HttpClient.Version version) {}

  /**
   * Takes {@code client} over.
   *
   * @param longestSilence after which an address that leaves requests without an answer is taken for dead
   * @param onGone is told which address is of no use now
   * @param onEnd is told once it has ended, perhaps twice
   */
  Pool(HttpClient client, Duration longestSilence, Consumer<URI> onGone, Consumer<Pool> onEnd) {
    this.client = client;
    this.longestSilence = longestSilence;
    this.onGone = onGone;
    this.onEnd = onEnd;
  }

  /** As {@link Transport#send}. */
  HttpResponse<byte[]> send(URI address, Supplier<HttpRequest> request, HttpResponse.BodyHandler<byte[]> handler,
      @Nullable StreamedCall streamed, long patience) throws IOException, InterruptedException {
    Way way = new Way(address, streamed == null ? client.version() : HttpClient.Version.HTTP_1_1);
    ConnectionGate gate = gates.get(way);
    if (gate == null)
      gate = gates.computeIfAbsent(way, Pool::newGate);
    // The other half is for the answer: what is sent too late for one is work in vain, and may be done or not.
    gate.enter(patience / 2);
    long entered = System.nanoTime();
    ConnectionGate ours = gate;
    AtomicBoolean inside = new AtomicBoolean(true);
    // What takes minutes holds up nobody once it has its connection.
    if (streamed != null) {
      streamed.onConnected(() -> {
        if (inside.getAndSet(false))
          ours.connected();
      });
    }
    try {
      HttpResponse<byte[]> response = client.send(request.get(), handler);
      if (inside.getAndSet(false))
        gate.answered(response);
      return response;
    } catch (IOException | UnresolvedAddressException e) {
      boolean late = e instanceof HttpTimeoutException;
      boolean mute = late && gate.isMute(longestSilence);
      // Who had little time left and got no answer in it has learnt nothing about the address, unless nobody gets one.
      if (late ? mute || System.nanoTime() - entered >= longestSilence.toNanos() : isGone(e)) {
        onGone.accept(address);
        if (gates.replace(way, gate, newGate(way)))
          gate.fail();
      }
      // The JDK's client ends a stream that timed out, and goes on to use the connection, which may be dead.
      if (mute && way.version == HttpClient.Version.HTTP_2 && !(e instanceof HttpConnectTimeoutException))
        due.set(System.nanoTime() - 1 | 1);
      throw e;
    } finally {
      if (inside.getAndSet(false))
        gate.unanswered();
    }
  }

  private static ConnectionGate newGate(Way way) {
    return new ConnectionGate(way.version == HttpClient.Version.HTTP_2);
  }

  /** Whether the connections to the address are likely gone too. One that just ended does not say so: others may go on. */
  private static boolean isGone(Exception e) {
    return e instanceof ConnectException || e instanceof SSLException || e instanceof UnresolvedAddressException;
  }

  /**
   * Nodes end a connection after half an hour or three eighths of what its certificates live at the earliest. All requests that shared one
   * would then begin a handshake each at once: a pool ends before, and the next begins behind its gate.
   */
  void sawAnswer(HttpResponse<?> answer) {
    if (answer.version() != HttpClient.Version.HTTP_2 || due.get() != 0)
      return;
    SSLSession session = answer.sslSession().orElseThrow();
    long life = Math.min(lifeMillis(session.getLocalCertificates()), lifeMillis(peerOf(session)));
    long age = Math.clamp(life / LIFE_PARTS, 0, MAX_AGE.toMillis());
    due.compareAndSet(0, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(age) | 1);
  }

  private static Certificate @Nullable [] peerOf(SSLSession session) {
    try {
      return session.getPeerCertificates();
    } catch (SSLPeerUnverifiedException _) {
      return null;
    }
  }

  private static long lifeMillis(Certificate @Nullable [] chain) {
    return chain != null && chain.length > 0 && chain[0] instanceof X509Certificate leaf
        ? leaf.getNotAfter().getTime() - System.currentTimeMillis()
        : Long.MAX_VALUE;
  }

  /** Whether later requests had better begin with new connections. */
  boolean isOld() {
    long at = due.get();
    return at != 0 && System.nanoTime() - at > 0;
  }

  /** It has to do for another second. */
  void postpone() {
    due.set(System.nanoTime() + POSTPONED.toNanos() | 1);
  }

  /** Begins a request, which {@link #release} ends; false once it is retired. */
  boolean acquire() {
    int seen;
    do {
      seen = users.get();
      if (seen < 0)
        return false;
    } while (!users.compareAndSet(seen, seen + 1));
    return true;
  }

  void release() {
    if (users.decrementAndGet() == RETIRED)
      end();
  }

  /** Takes no more requests, and ends with the last one under way. */
  void retire() {
    int before = users.getAndUpdate(count -> count < 0 ? count : count + RETIRED);
    if (before == 0)
      end();
  }

  /** Ends at once, requests under way included. */
  void end() {
    client.shutdownNow();
    gates.values().forEach(ConnectionGate::fail);
    onEnd.accept(this);
  }

  /** At the end of a process the selector's thread would hold it up for 300 ms. */
  void awaitEnd(Duration limit) throws InterruptedException {
    client.awaitTermination(limit);
  }
}
