package io.spike.identity.http;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Jetty setup that the mTLS server and the plaintext server share: threads, limits, the error for a port in use,
 * and graceful shutdown.
 */
final class RunningServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RunningServer.class);
  private static final int MIN_THREADS = 4;
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  private final Server server;
  private final ServerConnector connector;

  private RunningServer(Server server, ServerConnector connector) {
    this.server = server;
    this.connector = connector;
  }

  static Server newServer(String name, int ioThreads, int maxBlockingTasks, Duration grace, GracefulHandler handler) {
    VirtualThreadPool blocking = new VirtualThreadPool();
    blocking.setName(name + "-blocking");
    blocking.setMaxConcurrentTasks(maxBlockingTasks);
    QueuedThreadPool pool = new QueuedThreadPool(ioThreads, MIN_THREADS);
    pool.setName(name);
    pool.setDaemon(true);
    pool.setVirtualThreadsExecutor(blocking);
    Server server = new Server(pool);
    server.setErrorHandler(new PlainErrors());
    server.setStopTimeout(grace.toMillis());
    server.setStopAtShutdown(false);
    server.setHandler(handler);
    return server;
  }

  static HttpConfiguration newConfiguration() {
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    configuration.setSendXPoweredBy(false);
    configuration.setRequestHeaderSize(MAX_HEADER_BYTES);
    configuration.setResponseHeaderSize(MAX_HEADER_BYTES);
    // Paths are compared as they were sent and never resolved, so none is ambiguous.
    configuration.setUriCompliance(UriCompliance.from(EnumSet.of(UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
        UriCompliance.Violation.AMBIGUOUS_PATH_SEGMENT,
        UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING, UriCompliance.Violation.AMBIGUOUS_EMPTY_SEGMENT,
        UriCompliance.Violation.AMBIGUOUS_PATH_PARAMETER, UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS)));
    return configuration;
  }

  static RunningServer start(Server server, ServerConnector connector, InetSocketAddress bind) throws IOException {
    connector.setHost(bind.getAddress() == null ? bind.getHostString() : bind.getAddress().getHostAddress());
    connector.setPort(bind.getPort());
    server.addConnector(connector);
    try {
      server.start();
      return new RunningServer(server, connector);
    } catch (Exception e) {
      stop(server);
      throw cannotListen(bind, e);
    }
  }

  static IOException cannotListen(InetSocketAddress bind, Exception e) {
    return new IOException("cannot listen on " + bind.getHostString() + ":" + bind.getPort() + ": " + reason(e), e);
  }

  private static String reason(Exception failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof BindException) {
        String message = String.valueOf(t.getMessage());
        return message.contains("in use") ? "the port is already in use" : message;
      }
    }
    return String.valueOf(failure.getMessage());
  }

  int port() {
    return connector.getLocalPort();
  }

  void closeConnections() {
    connector.getConnectedEndPoints().forEach(EndPoint::close);
  }

  /** Stops accepting connections, waits up to the grace period for requests in flight, then stops. */
  @Override
  public void close() {
    stop(server);
  }

  private static void stop(Server server) {
    try {
      server.stop();
    } catch (Exception e) {
      LOG.warn("the HTTP server did not stop cleanly", e);
    }
  }
}
