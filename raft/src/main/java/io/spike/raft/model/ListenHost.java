package io.spike.raft.model;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** Chooses the local address on which a node listens for its peers. Stateless. */
final class ListenHost {

  private static final String WILDCARD_ADDRESS = "0.0.0.0";

  private ListenHost() {}

  /**
   * The host that peers use, if this machine has that address; otherwise all addresses. Debian installers map a
   * machine's own name to loopback, and a container or a machine behind NAT does not have the address that others see.
   *
   * @param host a name or a textual address, which may be a loopback address
   */
  static String of(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      boolean isLocal = address.isLoopbackAddress()
          ? isExplicitLoopback(host)
          : NetworkInterface.getByInetAddress(address) != null;
      return isLocal ? host : WILDCARD_ADDRESS;
    } catch (IOException _) {
      return WILDCARD_ADDRESS;
    }
  }

  private static boolean isExplicitLoopback(String host) {
    return host.equals("localhost") || host.startsWith("127.") || host.contains(":");
  }
}
