package io.spike.identity.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;

/** Parses listen addresses in Go's notation: {@code :port}, {@code host:port}, {@code [ipv6]:port}, a bare port. */
public final class ListenAddress {

  private static final int MAX_PORT = 65_535;

  private ListenAddress() {}

  /**
   * Parses the address and resolves its host; port 0 means any free port.
   *
   * @param name the variable or flag, for error messages
   * @param onlyPort the address for a bare port or {@code :port}
   * @throws IllegalArgumentException if the text is malformed
   * @throws UncheckedIOException if the host does not resolve, which may be temporary because DNS can start later
   */
  public static InetSocketAddress parse(String name, String text, InetAddress onlyPort) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? "" : text.substring(0, colon);
    String port = text.substring(colon + 1);
    if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT) {
      throw new IllegalArgumentException(name + " is '" + text + "'; expected :port or host:port");
    }
    String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    try {
      return new InetSocketAddress(bare.isEmpty() ? onlyPort : InetAddress.getByName(bare), Integer.parseInt(port));
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(name + " contains host '" + bare + "', which cannot be resolved", e);
    }
  }

  /**
   * Throws the error that a server would get if the address is in use, so that a process can fail before a long
   * startup.
   */
  public static void refuseTaken(InetSocketAddress bind) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(bind);
    } catch (IOException e) {
      throw RunningServer.cannotListen(bind, e);
    }
  }

  /** All interfaces of this machine. */
  public static InetAddress any() {
    return new InetSocketAddress(0).getAddress();
  }
}
