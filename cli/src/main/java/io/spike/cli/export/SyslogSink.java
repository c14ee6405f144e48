package io.spike.cli.export;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.LogEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Sends audit log entries to a syslog server over TLS with octet counting (RFC 5425). Syslog has no acknowledgements: a
 * batch counts as received when the server has not closed the connection a moment later.
 */
final class SyslogSink implements Sink {

  private static final int GRACE_MILLIS = 100;
  /** With TLS 1.3 a server rejects a client certificate only after the client has finished its handshake. */
  private static final int FIRST_GRACE_MILLIS = 1000;
  private static final int DEFAULT_PORT = 6514;
  private static final int WRITE_BYTES = 64 * 1024;

  private final URI server;
  private final TlsSource tls;
  private final SyslogMessages messages;
  private final Duration timeout;
  private @Nullable Connection connection;

  /** Only closing {@code tcp} ends a write that is blocked. */
  private record Connection(Socket tcp, SSLSocket tls) {}

  /** @param timeout for connecting, the handshake and each write */
  SyslogSink(URI server, TlsSource tls, SyslogMessages messages, Duration timeout) {
    this.server = server;
    this.tls = tls;
    this.messages = messages;
    this.timeout = timeout;
  }

  @Override
  public void send(List<LogEntry> entries) throws IOException {
    int grace = connection == null ? FIRST_GRACE_MILLIS : GRACE_MILLIS;
    Connection activeConnection = connection == null ? connect() : connection;
    connection = activeConnection;
    try {
      ByteArrayOutputStream frames = new ByteArrayOutputStream();
      for (LogEntry entry : entries) {
        for (byte[] message : messages.of(entry)) {
          frames.writeBytes((message.length + " ").getBytes(US_ASCII));
          frames.writeBytes(message);
          if (frames.size() >= WRITE_BYTES)
            write(activeConnection, frames);
        }
      }
      write(activeConnection, frames);
      requireOpen(activeConnection.tls, grace);
    } catch (IOException e) {
      connection = null;
      activeConnection.tcp.close();
      throw e;
    }
  }

  private void write(Connection activeConnection, ByteArrayOutputStream frames) throws IOException {
    withTimeout(activeConnection, () -> frames.writeTo(activeConnection.tls.getOutputStream()));
    frames.reset();
  }

  private interface Write {
    void run() throws IOException;
  }

  /** Sockets have no write timeout of their own. */
  private void withTimeout(Connection activeConnection, Write write) throws IOException {
    AtomicBoolean expired = new AtomicBoolean();
    Future<?> watchdog = ForkJoinPool.commonPool().schedule(() -> {
      expired.set(true);
      activeConnection.tcp.close();
      return true;
    }, timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      write.run();
    } catch (IOException e) {
      throw expired.get()
          ? new IOException("write timed out: the server read nothing for " + timeout.toSeconds() + " s", e)
          : e;
    } finally {
      watchdog.cancel(false);
    }
  }

  private static void requireOpen(SSLSocket socket, int millis) throws IOException {
    socket.setSoTimeout(millis);
    try {
      if (socket.getInputStream().read() < 0)
        throw new IOException("the server closed the connection");
    } catch (SocketTimeoutException _) {
      // A healthy server sends nothing.
    }
  }

  private Connection connect() throws IOException {
    int port = server.getPort() < 0 ? DEFAULT_PORT : server.getPort();
    Socket tcp = new Socket();
    try {
      tcp.connect(new InetSocketAddress(server.getHost(), port), (int) timeout.toMillis());
      tcp.setKeepAlive(true);
      SSLSocket socket = (SSLSocket) tls.load().getSocketFactory().createSocket(tcp, server.getHost(), port, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setSoTimeout((int) timeout.toMillis());
      socket.startHandshake();
      return new Connection(tcp, socket);
    } catch (IOException e) {
      tcp.close();
      throw new IOException("cannot connect to " + server.getHost() + ":" + port + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() throws IOException {
    Connection activeConnection = connection;
    connection = null;
    if (activeConnection != null)
      withTimeout(activeConnection, activeConnection.tls::close);
  }
}
