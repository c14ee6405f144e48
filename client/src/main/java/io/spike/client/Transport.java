package io.spike.client;

import io.spike.identity.Identity;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Connections under the newest SVID. The JDK's client cannot be told to close a connection of a certain age, so each
 * rotation gets a client of its own, and the one before ends when its last request has its answer. Thread-safe.
 */
final class Transport implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final long MAX_ANSWER_BYTES = 256L * 1024 * 1024;
  private static final HttpResponse.BodyHandler<byte[]> WHOLE = HttpResponse.BodyHandlers
      .limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES);

  private final ClientSettings settings;
  private final Function<HttpClient.Builder, HttpClient> build;
  private final Consumer<URI> onGone;
  private final PeerVerifier verifier;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Consumer<Identity> rotation = _ -> rotate();
  private final Set<Pool> pools = ConcurrentHashMap.newKeySet();
  /** Changes under the lock of this alone, and never once it is closed. */
  private volatile Pool current;
  private volatile boolean closed;

  /**
   * @param build makes the JDK's clients
   * @param onGone is told which address is of no use now
   */
  Transport(ClientSettings settings, Function<HttpClient.Builder, HttpClient> build, Consumer<URI> onGone) {
    this.settings = settings;
    this.build = build;
    this.onGone = onGone;
    this.verifier = new PeerVerifier(settings.identity());
    this.current = newPool();
    settings.identity().onChange(rotation);
  }

  /**
   * Sends and waits for the whole answer.
   *
   * @param address of the request, whose connections it shares
   * @param request made when its turn has come: its timeout, which ends with the headers, begins there
   * @param streamed what the request belongs to, which is then one of HTTP/1.1; null for an answer that is kept
   * @param patience how long to wait for a turn, and later for each piece of an answer that is kept, nanoseconds
   */
  HttpResponse<byte[]> send(URI address, Supplier<HttpRequest> request, @Nullable StreamedCall streamed, long patience)
      throws IOException, InterruptedException {
    Pool pool = acquire();
    try {
      HttpResponse<byte[]> answer = pool.send(address, request,
          streamed == null ? ReadTimeout.of(WHOLE, patience) : streamed.answers(WHOLE), streamed, patience);
      check(answer);
      pool.sawAnswer(answer);
      return answer;
    } catch (SSLPeerUnverifiedException e) {
      replace(pool);
      onGone.accept(address);
      throw e;
    } finally {
      pool.release();
    }
  }

  /** A connection may outlive the belief it began with: asked at every answer. */
  private void check(HttpResponse<byte[]> answer) throws SSLPeerUnverifiedException {
    try {
      SpiffeId peer = verifier.verifyServer(answer.sslSession().orElseThrow());
      if (!settings.isNexus().test(peer))
        throw new PeerRefusedException(peer + " is not a Nexus");
    } catch (PeerRefusedException e) {
      throw (SSLPeerUnverifiedException) new SSLPeerUnverifiedException(String.valueOf(e.getMessage()))
          .initCause(new CertificateException(e.getMessage(), e));
    }
  }

  /** Ends at once, requests under way included. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    settings.identity().removeListener(rotation);
    List<Pool> left = List.copyOf(pools);
    left.forEach(Pool::end);
    try {
      for (Pool pool : left) {
        pool.awaitEnd(CONNECT_TIMEOUT);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    executor.shutdownNow();
  }

  private Pool acquire() throws IOException {
    while (!closed) {
      Pool pool = current;
      if (pool.isOld()) {
        replace(pool);
        pool = current;
      }
      if (pool.acquire())
        return pool;
      Thread.onSpinWait();
    }
    throw new IOException("the client is closed");
  }

  private synchronized void rotate() {
    replace(current);
  }

  /** Has later requests begin with new connections, unless somebody did so before. */
  private synchronized void replace(Pool old) {
    if (closed || current != old)
      return;
    try {
      current = newPool();
    } catch (UncheckedIOException | OutOfMemoryError _) {
      // The process has no file or no thread left for it: what there is goes on meanwhile.
      old.postpone();
      return;
    }
    old.retire();
  }

  private Pool newPool() {
    HttpClient.Version version = settings.multiplexed() ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1;
    HttpClient client = build.apply(HttpClient.newBuilder().version(version).connectTimeout(CONNECT_TIMEOUT)
        .executor(executor).sslContext(Tls.briefClient(settings.identity(), settings.isNexus()))
        .sslParameters(Tls.parameters()).followRedirects(HttpClient.Redirect.NEVER));
    Duration limit = settings.attemptTimeout();
    Duration silence = limit.compareTo(CONNECT_TIMEOUT) < 0 ? limit : CONNECT_TIMEOUT;
    // The timers of the JDK's client end up to a millisecond early.
    Pool pool = new Pool(client, silence.minusMillis(1), onGone, pools::remove);
    pools.add(pool);
    return pool;
  }
}
