package io.spike.identity.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;

/**
 * A plaintext HTTP/1.1 server for liveness, readiness and metrics. Bind it to loopback unless configured otherwise.
 * Thread-safe.
 */
public final class PlainServer implements AutoCloseable {

  private static final int MAX_IO_THREADS = 8;
  private static final int MAX_BLOCKING_TASKS = 8;
  private static final Duration GRACE = Duration.ofSeconds(1);
  private static final Duration IDLE = Duration.ofSeconds(10);

  private final RunningServer running;

  private PlainServer(RunningServer running) {
    this.running = running;
  }

  /**
   * Starts listening; port 0 means any free port.
   *
   * @throws IOException naming the host and port if they cannot be bound
   */
  public static PlainServer start(String name, InetSocketAddress bind, Handler handler) throws IOException {
    Server server = RunningServer.newServer(name, MAX_IO_THREADS, MAX_BLOCKING_TASKS, GRACE,
        new GracefulHandler(handler));
    ServerConnector connector = new ServerConnector(server, 1, 1,
        new HttpConnectionFactory(RunningServer.newConfiguration()));
    connector.setIdleTimeout(IDLE.toMillis());
    return new PlainServer(RunningServer.start(server, connector, bind));
  }

  /** The bound port, also when port 0 was requested. */
  public int port() {
    return running.port();
  }

  /** Stops accepting connections, waits up to a second for requests in flight, then stops. */
  @Override
  public void close() {
    running.close();
  }
}
