package io.spike.identity.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves loopback ports for servers that must know each other's addresses before they start, and that restart on the
 * same port. Until {@link #close}, no outgoing connection or other process gets a reserved port, and connections to it
 * are refused while its server is down. The server can bind it with {@code SO_REUSEADDR}, as Java, Go and C servers do.
 * Linux only. Not thread-safe.
 */
public final class HeldPorts implements AutoCloseable {

  private final List<Socket> held = new ArrayList<>();

  public HeldPorts() {}

  /** Reserves a free port. */
  public int next() throws IOException {
    Socket socket = new Socket();
    held.add(socket);
    // Bind exclusively to get an unshared port; then allow reuse so that a listener can bind it.
    socket.setReuseAddress(false);
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    socket.setReuseAddress(true);
    return socket.getLocalPort();
  }

  /** Reserves {@code count} ports. */
  public List<Integer> next(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    while (ports.size() < count) {
      ports.add(next());
    }
    return List.copyOf(ports);
  }

  /** Releases all ports without affecting servers that listen on them. */
  @Override
  public void close() {
    for (Socket socket : held) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    held.clear();
  }
}
