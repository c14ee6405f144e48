package io.spike.identity.http;

import io.spike.identity.PeerVerifier;
import io.spike.identity.ServerCertificate;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Predicate;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http2.WindowRateControl;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 and HTTP/2 server over TLS 1.3 that requires client SVIDs. Its own SVID and the bundles rotate without a
 * restart. Handlers get the caller's identity from {@link MtlsRequest#peer}. Thread-safe.
 */
public final class MtlsServer implements AutoCloseable {

  static final String VERIFIER = "io.spike.identity.http.verifier";
  static final String RETIREMENT = "io.spike.identity.http.retirement";
  static final String MAX_BODY = "io.spike.identity.http.maxBody";

  private static final int ACCEPTORS = 1;
  private static final int MAX_SELECTORS = 2;
  private static final int CPUS = Runtime.getRuntime().availableProcessors();
  private static final int HALF_OF_CPUS = Math.max(1, CPUS / 2);
  /** Holds a burst of connections. Beyond it, the kernel drops attempts, and clients retry only after a second. */
  private static final int ACCEPT_BACKLOG = 4096;
  private static final int MAX_STREAMS = 1024;
  /**
   * How many frames that cost the server more than the client are allowed per second before the connection is closed.
   * Requests that time out together are reset together, so this allows for all of a connection's streams and their
   * replacements.
   */
  private static final int MAX_RESETS = 2 * MAX_STREAMS;

  private final RunningServer running;

  private MtlsServer(RunningServer running) {
    this.running = running;
  }

  /**
   * Server settings.
   *
   * @param name the thread name
   * @param bind the listen address; port 0 means any free port
   * @param source our identity, not closed with the server
   * @param handshakePeers the IDs that may connect; handlers must still authorize each request
   * @param maxBodyBytes the largest body that {@link MtlsRequest#body} returns
   * @param maxConnectionAge the age at which a connection is closed; less if a certificate is close to expiry
   * @param idleTimeout the idle time after which a connection is closed; longer than that of clients
   * @param maxIoThreads platform threads that read, write and run non-blocking handlers
   * @param maxBlockingTasks how many tasks {@link MtlsRequest#virtualThreads} runs concurrently
   * @param gracePeriod how long {@link #close} waits for requests in flight
   * @param strangers whether a client certificate is optional; handlers then authenticate by other means
   */
  public record Settings(String name, InetSocketAddress bind, SvidSource source, Predicate<SpiffeId> handshakePeers,
      int maxBodyBytes, Duration maxConnectionAge, Duration idleTimeout, int maxIoThreads, int maxBlockingTasks,
      Duration gracePeriod, boolean strangers) {

    private static final Duration DEFAULT_AGE = Duration.ofMinutes(30);
    private static final Duration DEFAULT_IDLE = Duration.ofSeconds(60);
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);
    private static final int DEFAULT_IO_THREADS = 64;
    /** High, because waiting tasks are cheap; handlers limit and prioritize the expensive work. */
    private static final int DEFAULT_BLOCKING_TASKS = 4096;

    /** Settings with default timeouts and thread limits. */
    public static Settings of(String name, InetSocketAddress bind, SvidSource source,
        Predicate<SpiffeId> handshakePeers, int maxBodyBytes) {
      return new Settings(name, bind, source, handshakePeers, maxBodyBytes, DEFAULT_AGE, DEFAULT_IDLE,
          DEFAULT_IO_THREADS, DEFAULT_BLOCKING_TASKS, DEFAULT_GRACE, false);
    }

    /** Returns a copy with the given maximum connection age. */
    public Settings withMaxConnectionAge(Duration age) {
      return new Settings(name, bind, source, handshakePeers, maxBodyBytes, age, idleTimeout, maxIoThreads,
          maxBlockingTasks, gracePeriod, strangers);
    }

    /** Returns a copy with the given grace period. */
    public Settings withGracePeriod(Duration grace) {
      return new Settings(name, bind, source, handshakePeers, maxBodyBytes, maxConnectionAge, idleTimeout,
          maxIoThreads, maxBlockingTasks, grace, strangers);
    }

    /** Returns a copy with the given limit of concurrent blocking tasks. */
    public Settings withMaxBlockingTasks(int max) {
      return new Settings(name, bind, source, handshakePeers, maxBodyBytes, maxConnectionAge, idleTimeout,
          maxIoThreads, max, gracePeriod, strangers);
    }

    /** Returns a copy that makes the client certificate optional. */
    public Settings withStrangers() {
      return new Settings(name, bind, source, handshakePeers, maxBodyBytes, maxConnectionAge, idleTimeout,
          maxIoThreads, maxBlockingTasks, gracePeriod, true);
    }
  }

  /**
   * Starts listening.
   *
   * @param handler receives every request; declare it non-blocking if it is
   * @throws IOException naming the host and port if they cannot be bound
   */
  public static MtlsServer start(Settings settings, Handler handler) throws IOException {
    return start(settings, null, handler);
  }

  /** Like the other {@code start}; clients that request a name of {@code certificate} get it instead of the SVID. */
  public static MtlsServer start(Settings settings, @Nullable ServerCertificate certificate, Handler handler)
      throws IOException {
    return start(settings, certificate, null, handler);
  }

  /** Like the other {@code start}, with another TLS implementation; null selects the JDK's. */
  public static MtlsServer start(Settings settings, @Nullable ServerCertificate certificate,
      @Nullable TlsProvider provider, Handler handler) throws IOException {
    ConnectionRetirement retiring = new ConnectionRetirement(settings.maxConnectionAge, settings.idleTimeout);
    retiring.setHandler(handler);
    Server server = RunningServer.newServer(settings.name, settings.maxIoThreads, settings.maxBlockingTasks,
        settings.gracePeriod, new DrainingHandler(retiring));
    server.setAttribute(RETIREMENT, retiring);
    server.setAttribute(VERIFIER, new PeerVerifier(settings.source));
    server.setAttribute(MAX_BODY, settings.maxBodyBytes);

    EngineFactory tls = new EngineFactory(engines(settings, certificate, provider));
    HttpConfiguration configuration = RunningServer.newConfiguration();
    // No check of host names: an SVID holds none.
    configuration.addCustomizer(new SecureRequestCustomizer(false));
    HttpConnectionFactory http1 = new HttpConnectionFactory(configuration);
    HTTP2ServerConnectionFactory http2 = new HTTP2ServerConnectionFactory(configuration);
    http2.setMaxConcurrentStreams(MAX_STREAMS);
    http2.setRateControlFactory(new WindowRateControl.Factory(MAX_RESETS));
    HandshakeQueue queue = new HandshakeQueue(settings.name, CPUS, HALF_OF_CPUS);
    Handshakes handshakes = new Handshakes(queue);
    ServerConnector connector = new ServerConnector(server, ACCEPTORS, Math.min(HALF_OF_CPUS, MAX_SELECTORS),
        new CoalescedResponses(tls, handshakes.getProtocol()), handshakes, http2, http1) {
      @Override
      public void accept(int acceptor) throws IOException {
        try {
          queue.awaitTurn();
        } catch (InterruptedException stopping) {
          // Jetty expects the interrupt to end the accept.
          Thread.currentThread().interrupt();
        }
        super.accept(acceptor);
      }
    };
    connector.setAcceptQueueSize(ACCEPT_BACKLOG);
    connector.addEventListener(tls);
    connector.addBean(retiring);
    connector.setIdleTimeout(settings.idleTimeout.toMillis());
    return new MtlsServer(RunningServer.start(server, connector, settings.bind));
  }

  private static TlsProvider.Engines engines(Settings settings, @Nullable ServerCertificate certificate,
      @Nullable TlsProvider provider) throws IOException {
    SSLParameters parameters = settings.strangers ? Tls.parametersForStrangers() : Tls.parameters();
    if (settings.strangers) {
      parameters.setWantClientAuth(true);
    } else {
      parameters.setNeedClientAuth(true);
    }
    parameters.setUseCipherSuitesOrder(true);
    parameters.setApplicationProtocols(Handshakes.PROTOCOLS.toArray(String[]::new));
    if (provider != null) {
      return provider.open(Tls.serverKeyManager(settings.source, certificate),
          Tls.trustManager(settings.source, settings.handshakePeers), parameters);
    }
    SSLContext context = Tls.server(settings.source, settings.handshakePeers, certificate);
    return () -> {
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(false);
      engine.setSSLParameters(parameters);
      return engine;
    };
  }

  /** The bound port, also when port 0 was requested. */
  public int port() {
    return running.port();
  }

  /** Closes all connections immediately, which aborts their requests. The server keeps accepting new ones. */
  public void closeConnections() {
    running.closeConnections();
  }

  /** Stops accepting connections, waits up to the grace period for requests in flight, then stops. */
  @Override
  public void close() {
    running.close();
  }
}
