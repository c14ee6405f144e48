package io.spike.nexus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Idle connections of one identity to one node: a handshake costs many times more than a request. Thread-safe. */
final class ConnectionPool implements AutoCloseable {

  /** Far below the server's idle timeout, so that the server never closes a connection that is about to be used. */
  private static final long MAX_IDLE = Duration.ofSeconds(10).toNanos();

  private record Idle(SSLSocket socket, long since) {}

  /** Oldest first. */
  private final List<Idle> idle = new ArrayList<>();
  private boolean closed;

  /** The most recently used connection, if any. */
  synchronized @Nullable SSLSocket take() {
    while (!idle.isEmpty() && System.nanoTime() - idle.getFirst().since > MAX_IDLE) {
      closeOldest();
    }
    return idle.isEmpty() ? null : idle.removeLast().socket;
  }

  synchronized void release(SSLSocket socket) {
    idle.add(new Idle(socket, System.nanoTime()));
    if (closed) {
      closeOldest();
    }
  }

  private void closeOldest() {
    try {
      RawHttps.closeNow(idle.removeFirst().socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    while (!idle.isEmpty()) {
      closeOldest();
    }
  }
}
