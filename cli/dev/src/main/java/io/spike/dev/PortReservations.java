package io.spike.dev;

import io.spike.api.platform.Platform;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Reserves loopback ports by keeping them bound until {@link #close}. They are released seconds before their servers
 * bind them, so a UDP socket with the same port number keeps other {@code spike dev} processes off them for
 * the life of this process. Not thread-safe.
 */
final class PortReservations implements AutoCloseable {

  private static final int MAX_PORT = 65_535;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private static final Map<Integer, DatagramSocket> RESERVATIONS = new ConcurrentHashMap<>();

  private final List<ServerSocket> boundSockets = new ArrayList<>();

  /** Reserves {@code preferred}, or the next free port. */
  int reserveNextFree(int preferred) throws DevException {
    for (int port = preferred; port <= MAX_PORT; port++) {
      if (tryReserve(port))
        return port;
    }
    throw new DevException("no free port at or above " + preferred + " on 127.0.0.1");
  }

  /** Reserves this port; false if it is in use. */
  boolean tryReserve(int port) throws DevException {
    // macOS would let the bind succeed beside a listener on all interfaces.
    if (!Platform.CURRENT.isLinux() && isListening(port))
      return false;
    try {
      DatagramSocket reservation = RESERVATIONS.containsKey(port)
          ? null
          : new DatagramSocket(port, InetAddress.getLoopbackAddress());
      try {
        boundSockets.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
      } catch (IOException e) {
        if (reservation != null)
          reservation.close();
        throw e;
      }
      if (reservation != null)
        RESERVATIONS.put(port, reservation);
      return true;
    } catch (java.net.BindException _) {
      return false;
    } catch (IOException e) {
      throw new DevException("cannot bind port " + port + " on 127.0.0.1: " + e.getMessage(), e);
    }
  }

  /** Reserves this port, waiting for an exiting process to release it. */
  boolean tryReserve(int port, Duration timeout) throws DevException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!tryReserve(port)) {
      if (System.nanoTime() > deadline)
        return false;
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }

  /** Whether a loopback port accepts connections. */
  static boolean isListening(int port) {
    try (java.net.Socket socket = new java.net.Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() throws DevException {
    for (ServerSocket socket : boundSockets) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new DevException("port " + socket.getLocalPort() + " cannot be released: " + e.getMessage(), e);
      }
    }
    boundSockets.clear();
  }
}
