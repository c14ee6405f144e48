package io.spike.dev;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The members of a development cluster and their ports on 127.0.0.1. Fixed at the first start, because the Raft log
 * contains the members' addresses. Immutable.
 *
 * @param group the ID of the Raft group
 * @param nodes the Nexus nodes, which store the secrets
 * @param keepers the Keepers, which each hold one shard of the root key, in shard order
 */
record ClusterLayout(UUID group, List<Nexus> nodes, List<Keeper> keepers) {

  /** The file that marks a data directory as ours. */
  static final String FILE = "cluster.properties";

  /** Go SPIKE's default Keeper port. */
  static final int FIRST_PORT = 8443;
  /** Offset from a Keeper's port to the matching node's, Go SPIKE's 8553. */
  private static final int NEXUS_PORT_OFFSET = 110;
  /** After {@code spike dev} is killed, its processes need a moment to exit. */
  private static final Duration PORT_RELEASE_TIMEOUT = Duration.ofSeconds(2);
  private static final int PORT_STRIDE = 100;

  /** A Nexus node's ports: API, Raft, and health without TLS. */
  record Nexus(String name, int apiPort, int raftPort, int healthPort) {

    String address() {
      return "https://127.0.0.1:" + apiPort;
    }

    /** In {@code SPIKE_NEXUS_MEMBERS} format. */
    String member() {
      return name + "@127.0.0.1:" + raftPort + "=" + address();
    }
  }

  /** Where one Keeper listens. */
  record Keeper(String name, int port) {

    String address() {
      return "https://127.0.0.1:" + port;
    }
  }

  ClusterLayout {
    nodes = List.copyOf(nodes);
    keepers = List.copyOf(keepers);
  }

  /** Lays out ports from {@code first} as Go SPIKE does from 8443, skipping used ones; {@code ports} reserves them. */
  static ClusterLayout allocate(int first, int nodeCount, int keeperCount, PortReservations ports) throws DevException {
    List<Keeper> keepers = new ArrayList<>();
    for (int i = 0; i < keeperCount; i++) {
      keepers.add(new Keeper("keeper-" + (i + 1), ports.reserveNextFree(first + i * PORT_STRIDE)));
    }
    List<Nexus> nodes = new ArrayList<>();
    for (int i = 0; i < nodeCount; i++) {
      int api = ports.reserveNextFree(first + NEXUS_PORT_OFFSET + i * PORT_STRIDE);
      int raft = ports.reserveNextFree(api + 1);
      nodes.add(new Nexus(nodeName(i + 1), api, raft, ports.reserveNextFree(raft + 1)));
    }
    return new ClusterLayout(UUID.randomUUID(), nodes, keepers);
  }

  /** A copy with one more Nexus node, on the ports it would have in a larger cluster, or the next free ones. */
  ClusterLayout withNode(PortReservations ports) throws DevException {
    Nexus last = nodes.getLast();
    int api = ports.reserveNextFree(last.apiPort + PORT_STRIDE);
    int raft = ports.reserveNextFree(api + 1);
    List<Nexus> extendedNodes = new ArrayList<>(nodes);
    extendedNodes.add(new Nexus(nodeName(nodes.size() + 1), api, raft, ports.reserveNextFree(raft + 1)));
    return new ClusterLayout(group, extendedNodes, keepers);
  }

  /** Reserves an existing layout's ports; throws if another process does not release one. */
  void reservePorts(PortReservations ports) throws DevException {
    for (Keeper keeper : keepers) {
      reservePorts(keeper.name, ports);
    }
    for (Nexus node : nodes) {
      reservePorts(node.name, ports);
    }
  }

  void reservePorts(String name, PortReservations ports) throws DevException {
    for (Keeper keeper : keepers) {
      if (keeper.name.equals(name))
        reservePort(keeper.port, name, ports);
    }
    for (Nexus node : nodes) {
      if (node.name.equals(name)) {
        reservePort(node.apiPort, name, ports);
        reservePort(node.raftPort, name, ports);
        reservePort(node.healthPort, name, ports);
      }
    }
  }

  /** All members in {@code SPIKE_NEXUS_MEMBERS} format. */
  String members() {
    return nodes.stream().map(Nexus::member).collect(Collectors.joining(","));
  }

  /** The Keepers' addresses in {@code SPIKE_NEXUS_KEEPER_PEERS} format. */
  String keeperPeers() {
    return keepers.stream().map(Keeper::address).collect(Collectors.joining(","));
  }

  /** Shards needed to unseal: a majority of the Keepers. */
  int threshold() {
    return keepers.size() / 2 + 1;
  }

  /** Writes {@link #FILE} atomically; the cluster's data is unusable without it. */
  void store(Path directory) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("format", "1");
    properties.setProperty("group", group.toString());
    properties.setProperty("nodes", Integer.toString(nodes.size()));
    properties.setProperty("keepers", Integer.toString(keepers.size()));
    keepers.forEach(keeper -> properties.setProperty(keeper.name, Integer.toString(keeper.port)));
    nodes.forEach(node -> properties.setProperty(node.name,
        node.apiPort + " " + node.raftPort + " " + node.healthPort));
    Path temporaryFile = directory.resolve(FILE + ".new");
    try (Writer out = Files.newBufferedWriter(temporaryFile)) {
      properties.store(out, "A SPIKE development cluster. Its ports must not change.");
    }
    Files.move(temporaryFile, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Reads the file written by {@link #store}; throws if it is damaged. */
  static ClusterLayout load(Path directory) throws IOException, DevException {
    Path file = directory.resolve(FILE);
    Properties properties = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      properties.load(in);
    }
    try {
      List<Keeper> keepers = new ArrayList<>();
      for (int i = 1; i <= parseNumbers(properties, "keepers", 1)[0]; i++) {
        keepers.add(new Keeper("keeper-" + i, parseNumbers(properties, "keeper-" + i, 1)[0]));
      }
      List<Nexus> nodes = new ArrayList<>();
      for (int i = 1; i <= parseNumbers(properties, "nodes", 1)[0]; i++) {
        int[] ports = parseNumbers(properties, nodeName(i), 3);
        nodes.add(new Nexus(nodeName(i), ports[0], ports[1], ports[2]));
      }
      return new ClusterLayout(UUID.fromString(properties.getProperty("group", "")), nodes, keepers);
    } catch (IllegalArgumentException e) {
      throw new DevException(file + " is damaged: " + e.getMessage(), e);
    }
  }

  private static void reservePort(int port, String name, PortReservations ports) throws DevException {
    if (!ports.tryReserve(port, PORT_RELEASE_TIMEOUT)) {
      throw new DevException("port " + port + " of " + name
          + " is in use by another process; stop that process, or start a new cluster with --data-dir or --fresh");
    }
  }

  private static int[] parseNumbers(Properties properties, String key, int count) {
    String[] words = properties.getProperty(key, "").split(" ");
    if (words.length != count)
      throw new IllegalArgumentException("'" + key + "' is missing or incomplete");
    int[] numbers = new int[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = Integer.parseInt(words[i]);
    }
    return numbers;
  }

  /** Nodes are numbered from 1. */
  static String nodeName(int number) {
    return "nexus-" + number;
  }
}
