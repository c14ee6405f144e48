package io.spike.bench;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * TCP proxies on loopback that add a round-trip time, half of it in each direction. Unlike netem, they need neither
 * root nor a kernel module. Thread-safe.
 */
final class DelayedNetwork implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int MAX_CHUNKS_IN_FLIGHT = 256;
  private static final int BACKLOG = 256;

  /** An empty chunk ends the stream. */
  private record Chunk(byte[] bytes, long dueNanos) {}

  private final Duration roundTrip;
  private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connections = new AtomicInteger();

  DelayedNetwork(Duration roundTrip) {
    this.roundTrip = roundTrip;
  }

  boolean hasDelay() {
    return roundTrip.isPositive();
  }

  /** Returns a port that leads to {@code port}; without a delay, that port itself. */
  int routeTo(int port) throws IOException {
    if (!hasDelay())
      return port;
    ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    sockets.add(listener);
    startThread(() -> accept(listener, port));
    return listener.getLocalPort();
  }

  /** The number of connections that were opened so far. */
  int connectionCount() {
    return connections.get();
  }

  private void accept(ServerSocket listener, int port) {
    try {
      while (true) {
        Socket client = listener.accept();
        sockets.add(client);
        connections.incrementAndGet();
        startThread(() -> connect(client, port));
      }
    } catch (IOException _) {
      closeSocket(listener);
    }
  }

  private void connect(Socket client, int port) {
    // TCP's handshake takes a round trip.
    waitUntil(System.nanoTime() + roundTrip.toNanos());
    try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      startThread(() -> forward(server, client));
      forward(client, server);
    } catch (IOException _) {
      // The server is down, which the client sees as a closed connection.
    } finally {
      closeSocket(client);
    }
  }

  /** Reads on another thread, so that the delay does not limit the bandwidth. */
  private void forward(Socket from, Socket to) {
    BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>(MAX_CHUNKS_IN_FLIGHT);
    Thread reader = startThread(() -> receive(from, inFlight));
    try (to) {
      for (Chunk chunk = inFlight.take(); chunk.bytes.length > 0; chunk = inFlight.take()) {
        waitUntil(chunk.dueNanos);
        to.getOutputStream().write(chunk.bytes);
      }
    } catch (IOException | InterruptedException _) {
      reader.interrupt();
    }
  }

  private void receive(Socket from, BlockingQueue<Chunk> inFlight) {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      int length;
      do {
        length = read(from, buffer);
        inFlight.put(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + roundTrip.toNanos() / 2));
      } while (length > 0);
    } catch (InterruptedException _) {
      // The receiver is gone.
    }
  }

  /** Returns 0 once the connection has ended. */
  private static int read(Socket from, byte[] buffer) {
    try {
      return Math.max(0, from.getInputStream().read(buffer));
    } catch (IOException _) {
      return 0;
    }
  }

  private static void waitUntil(long nanos) {
    for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /** A virtual thread would wait behind those of the load generator. */
  private static Thread startThread(Runnable task) {
    return Thread.ofPlatform().daemon().name("delayed-network").start(task);
  }

  private void closeSocket(Closeable socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    sockets.forEach(this::closeSocket);
  }
}
