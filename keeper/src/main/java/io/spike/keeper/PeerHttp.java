package io.spike.keeper;

import io.spike.identity.Identity;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.dns.AddressRefresher;
import io.spike.identity.dns.ResolvingHttpClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLHandshakeException;

/**
 * An HTTP/1.1 mTLS client for small idempotent requests to peers of one role. Each new SVID gets a new JDK client,
 * since that has no maximum connection age; the previous client finishes its requests and closes. Thread-safe.
 */
final class PeerHttp implements AutoCloseable {

  private static final long MAX_RESPONSE_BYTES = 64 * 1024;

  private final SvidSource source;
  private final Predicate<SpiffeId> isTrustedServer;
  private final PeerVerifier verifier;
  private final Duration timeout;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Consumer<Identity> rotationListener = _ -> replaceClient();
  private final URI firstServer;
  private final AddressRefresher refresher = new AddressRefresher();
  private volatile ResolvingHttpClient client;
  private boolean closed;

  /**
   * @param source not closed with this
   * @param servers at least one
   * @param isTrustedServer the server IDs that are accepted
   * @param timeout from the start of a request to the end of its response
   */
  PeerHttp(SvidSource source, List<URI> servers, Predicate<SpiffeId> isTrustedServer, Duration timeout) {
    this.source = source;
    this.isTrustedServer = isTrustedServer;
    this.verifier = new PeerVerifier(source);
    this.timeout = timeout;
    this.firstServer = servers.getFirst();
    this.client = newClient();
    refresher.track(servers);
    source.onChange(rotationListener);
  }

  /** Returns the complete response; throws on timeout. Retries once if the connection closes during the request. */
  HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    try {
      return sendOnce(request);
    } catch (ConnectException | UnknownHostException | HttpTimeoutException | SSLHandshakeException e) {
      throw e;
    } catch (IOException _) {
      return sendOnce(request);
    }
  }

  private HttpResponse<byte[]> sendOnce(HttpRequest request) throws IOException, InterruptedException {
    var current = client;
    // Not sendAsync: it completes on the common pool, where any blocking task could delay us.
    Future<HttpResponse<byte[]>> response;
    try {
      response = threads.submit(() -> current.send(request,
          HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES)));
    } catch (RejectedExecutionException e) {
      throw new IOException("the client is closed", e);
    }
    try {
      return verifyPeer(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException _) {
      throw new HttpTimeoutException("no response within " + timeout.toMillis() + " ms");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } finally {
      response.cancel(true);
    }
  }

  /**
   * Verifies the peer again, since a connection may outlive the trust that it began with; on failure, later calls
   * reconnect.
   */
  private HttpResponse<byte[]> verifyPeer(HttpResponse<byte[]> response) throws IOException {
    try {
      SpiffeId peer = verifier.verifyServer(response.sslSession().orElseThrow());
      if (!isTrustedServer.test(peer)) {
        throw new PeerRefusedException(peer + " is not an expected server identity");
      }
      return response;
    } catch (PeerRefusedException e) {
      replaceClient();
      throw (IOException) new SSLHandshakeException(e.getMessage()).initCause(e);
    }
  }

  private synchronized void replaceClient() {
    if (!closed) {
      var old = client;
      client = newClient();
      old.shutdown();
    }
  }

  private ResolvingHttpClient newClient() {
    return new ResolvingHttpClient(firstServer,
        builder -> builder.version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout).executor(threads)
            .sslContext(Tls.briefClient(source, isTrustedServer)).followRedirects(HttpClient.Redirect.NEVER).build(),
        Tls::parameters, /* verifiesHostName= */ false);
  }

  /** Closes immediately, cancelling requests in progress. */
  @Override
  public void close() {
    refresher.close();
    source.removeListener(rotationListener);
    synchronized (this) {
      closed = true;
      client.shutdownNow();
      threads.shutdownNow();
    }
  }
}
