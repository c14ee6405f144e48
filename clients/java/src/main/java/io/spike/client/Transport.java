package io.spike.client;

import io.spike.identity.HostTrust;
import io.spike.identity.Identity;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import io.spike.identity.dns.ResolvingHttpClient;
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
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's HTTP requests over connections that use its latest SVID (SPIFFE certificate). The JDK client cannot
 * limit a connection's age, so each rotation creates a new client, and the old one closes after its last response.
 * Thread-safe.
 */
final class Transport implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final long MAX_RESPONSE_BYTES = 256L * 1024 * 1024;
  private static final HttpResponse.BodyHandler<byte[]> BUFFERED = BoundedBody.handler(MAX_RESPONSE_BYTES);

  private interface ServerVerifier {
    SpiffeId verifyServer(SSLSession session) throws PeerRefusedException;
  }

  private final ClientSettings settings;
  private final Function<HttpClient.Builder, HttpClient> clientFactory;
  private final Consumer<URI> onUnreachable;
  /** Null if the handshake authenticates the host name. */
  private final @Nullable ServerVerifier verifier;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Consumer<Identity> rotationListener = unused -> rotate();
  private final Set<HttpConnectionPool> pools = ConcurrentHashMap.newKeySet();
  /** Not a monitor, which pins virtual threads on Java 21 while they create a client. */
  private final ReentrantLock lock = new ReentrantLock();
  /** Changed only while holding the lock, and never after close. */
  private volatile HttpConnectionPool current;
  /** Guarded by the lock. */
  private Duration currentConnectTimeout = CONNECT_TIMEOUT;
  private volatile boolean closed;

  /**
   * @param clientFactory creates the JDK clients
   * @param onUnreachable called with an address that has become unusable
   */
  Transport(ClientSettings settings, Function<HttpClient.Builder, HttpClient> clientFactory,
      Consumer<URI> onUnreachable) {
    this.settings = settings;
    this.clientFactory = clientFactory;
    this.onUnreachable = onUnreachable;
    this.verifier = switch (settings.credentials()) {
      case Credentials.Svid svid -> new PeerVerifier(svid.source())::verifyServer;
      case Credentials.Token token -> settings.hostTrust().isPresent() ? null : token.bundle()::verifyServer;
    };
    this.current = newPool(CONNECT_TIMEOUT);
    if (settings.credentials() instanceof Credentials.Svid svid)
      svid.source().onChange(rotationListener);
  }

  /**
   * Sends a request and waits for the complete response.
   *
   * @param address selects the connections to share
   * @param request built after a permit is acquired, which starts its timeout for the response headers
   * @param streamed the streamed call, which forces HTTP/1.1; null for a buffered response
   * @param timeout the timeout in nanoseconds for the permit, and then for each read of a buffered response
   */
  HttpResponse<byte[]> send(URI address, Supplier<HttpRequest> request, @Nullable StreamedCall streamed, long timeout)
      throws IOException, InterruptedException {
    HttpConnectionPool pool = acquire();
    long sentNanos = System.nanoTime();
    try {
      HttpResponse<byte[]> response = pool.send(address, request,
          streamed == null ? ReadTimeout.of(BUFFERED, timeout) : streamed.responseHandler(BUFFERED), streamed, timeout);
      verifyPeer(response);
      pool.onResponse(response, sentNanos);
      return response;
    } catch (SSLPeerUnverifiedException e) {
      replace(pool);
      onUnreachable.accept(address);
      throw e;
    } catch (SSLHandshakeException e) {
      // A new pool reads the CA file again, which may have changed with the server's certificate.
      if (verifier == null)
        replace(pool);
      throw e;
    } finally {
      pool.release();
    }
  }

  /** Verifies the peer on every response, because a connection can outlive the trust established at its handshake. */
  private void verifyPeer(HttpResponse<byte[]> response) throws SSLPeerUnverifiedException {
    if (verifier == null)
      return;
    try {
      SpiffeId peer = verifier.verifyServer(response.sslSession().orElseThrow());
      if (!settings.isNexus().test(peer))
        throw new PeerRefusedException(peer + " is not a Nexus identity");
    } catch (PeerRefusedException e) {
      throw (SSLPeerUnverifiedException) new SSLPeerUnverifiedException(String.valueOf(e.getMessage()))
          .initCause(new CertificateException(e.getMessage(), e));
    }
  }

  /** Closes immediately, aborting requests in flight. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    if (settings.credentials() instanceof Credentials.Svid svid)
      svid.source().removeListener(rotationListener);
    List<HttpConnectionPool> openPools = List.copyOf(pools);
    openPools.forEach(HttpConnectionPool::shutDown);
    try {
      for (HttpConnectionPool pool : openPools) {
        pool.awaitShutdown(CONNECT_TIMEOUT);
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
    executor.shutdownNow();
  }

  private HttpConnectionPool acquire() throws IOException {
    while (!closed) {
      HttpConnectionPool pool = current;
      if (pool.isDueForReplacement()) {
        replace(pool);
        pool = current;
      }
      if (pool.acquire())
        return pool;
      Thread.onSpinWait();
    }
    throw new IOException("the client is closed");
  }

  /** Gives handshakes at least this long, until the pool is next replaced. A request's own timeout still applies. */
  void extendConnectTimeout(Duration minimum) {
    lock.lock();
    try {
      // A JDK client's connect timeout is fixed. Doubling keeps concurrent calls from each replacing the pool.
      if (minimum.compareTo(currentConnectTimeout) > 0)
        replace(current, minimum.multipliedBy(2));
    } finally {
      lock.unlock();
    }
  }

  private void rotate() {
    lock.lock();
    try {
      replace(current);
    } finally {
      lock.unlock();
    }
  }

  /** Switches later requests to new connections, unless another thread already has. */
  private void replace(HttpConnectionPool old) {
    replace(old, CONNECT_TIMEOUT);
  }

  private void replace(HttpConnectionPool old, Duration connectTimeout) {
    lock.lock();
    try {
      if (closed || current != old)
        return;
      try {
        current = newPool(connectTimeout);
        currentConnectTimeout = connectTimeout;
      } catch (UncheckedIOException | OutOfMemoryError ignored) {
        // Out of file descriptors or threads: keep using the current pool for now.
        old.postponeReplacement();
        return;
      }
      old.retire();
    } finally {
      lock.unlock();
    }
  }

  private SSLContext newTlsContext() {
    return switch (settings.credentials()) {
      case Credentials.Svid svid -> Tls.briefClient(svid.source(), settings.isNexus());
      case Credentials.Token token -> settings.hostTrust().map(HostTrust::context)
          .orElseGet(() -> Tls.clientWithoutSvid(token.bundle(), settings.isNexus()));
    };
  }

  private HttpConnectionPool newPool(Duration connectTimeout) {
    HttpClient.Version version = settings.multiplexed() ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1;
    boolean verifiesHostName = verifier == null;
    // A proxy in front of the token listener may lack TLS 1.3.
    Supplier<SSLParameters> parameters = verifiesHostName ? Tls::parametersForStrangers : Tls::parameters;
    ResolvingHttpClient client = new ResolvingHttpClient(settings.addresses().getFirst(),
        builder -> clientFactory.apply(builder.version(version).connectTimeout(connectTimeout).executor(executor)
            .sslContext(newTlsContext()).followRedirects(HttpClient.Redirect.NEVER)),
        parameters, verifiesHostName);
    Duration limit = settings.attemptTimeout();
    Duration unresponsiveAfter = limit.compareTo(CONNECT_TIMEOUT) < 0 ? limit : CONNECT_TIMEOUT;
    // The JDK client's timers fire up to a millisecond early.
    HttpConnectionPool pool = new HttpConnectionPool(client, version, unresponsiveAfter.minusMillis(1), onUnreachable,
        pools::remove);
    pools.add(pool);
    return pool;
  }
}
