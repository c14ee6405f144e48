package io.spike.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * The bridge that connects the servers, and the packet filter on it. Clients still reach a partitioned
 * node, which is where stale reads would appear.
 */
public final class Network {

  static final String BRIDGE = "br0";
  /** Part of the range that RFC 2544 reserves for tests. */
  private static final String PREFIX = "198.18.50.";
  static final String SUBNET = PREFIX + "0/24";
  static final String GATEWAY = PREFIX + 1;
  private static final String CHAIN = "bridge faults rules";
  private static final Duration PROCESSING_TIME = Duration.ofSeconds(2);
  private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");

  private final AtomicInteger addresses = new AtomicInteger();

  Network() throws IOException, InterruptedException {
    Shell.run("nft", "add table bridge faults; flush table bridge faults; add chain " + CHAIN);
    for (String hook : List.of("input", "forward", "output")) {
      // At priority 0, br_netfilter can make packets skip the chain.
      Shell.run("nft", "add chain bridge faults %1$s { type filter hook %1$s priority -200; };".formatted(hook),
          "add rule bridge faults " + hook + " jump rules");
    }
  }

  String newAddress() {
    return PREFIX + (2 + addresses.getAndIncrement() % 250);
  }

  /** Drops all packets between {@code server} and {@code others}. */
  public void partition(Server server, List<Server> others) throws IOException, InterruptedException {
    drop(matchPacketsBetween(List.of(server), others), matchPacketsBetween(others, List.of(server)));
  }

  /** Drops all packets between {@code server} and the clients, including their health checks. */
  public void partitionFromClients(Server server) throws IOException, InterruptedException {
    drop("ip saddr " + GATEWAY + " ip daddr " + server.address(),
        "ip saddr " + server.address() + " ip daddr " + GATEWAY);
  }

  /** Blocks the Raft connections that {@code from} opens to {@code to}. Those in the other direction keep working. */
  public void blockOneWay(List<Server> from, List<Server> to) throws IOException, InterruptedException {
    drop(matchPacketsBetween(from, to) + " tcp dport " + Server.RAFT_PORT);
  }

  public void dropRandomPackets(List<Server> servers, int percent) throws IOException, InterruptedException {
    drop(matchPacketsBetween(servers, servers) + " numgen random mod 100 < " + percent);
  }

  /** Removes all rules, and returns the number of packets that they dropped. */
  public long heal() throws IOException, InterruptedException {
    String rules = Shell.run("nft", "list chain " + CHAIN);
    Shell.run("nft", "flush chain " + CHAIN);
    return COUNTER.matcher(rules).results().mapToLong(counter -> Long.parseLong(counter.group(1))).sum();
  }

  /** TCP keeps retransmitting a request that its client has abandoned, so it can take effect long after a fault. */
  public void awaitAbandonedRequests() throws IOException, InterruptedException {
    Await.until("the abandoned requests have arrived",
        () -> Shell.runLine("ss --no-header --tcp state fin-wait-1 dport = :" + Server.API_PORT).isEmpty());
    Thread.sleep(PROCESSING_TIME);
  }

  private static void drop(String... matches) throws IOException, InterruptedException {
    StringBuilder rules = new StringBuilder();
    for (String match : matches) {
      rules.append("add rule ").append(CHAIN).append(' ').append(match).append(" counter drop;");
    }
    Shell.run("nft", rules);
  }

  private static String matchPacketsBetween(List<Server> from, List<Server> to) {
    return "ip saddr " + addressSet(from) + " ip daddr " + addressSet(to);
  }

  private static String addressSet(List<Server> servers) {
    return "{ " + String.join(", ", servers.stream().map(Server::address).toList()) + " }";
  }
}
