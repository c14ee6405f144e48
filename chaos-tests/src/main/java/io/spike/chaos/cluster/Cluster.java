package io.spike.chaos.cluster;

import static java.util.stream.Collectors.joining;

import io.spike.chaos.history.Recorder;
import io.spike.identity.dev.DevSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The cluster of a fault test: Nexus nodes (the Raft members) and three Keepers (which hold the root key's shards), run
 * on a {@link Backend}. Thread-safe.
 */
public final class Cluster {

  /** On the sandbox's private tmpfs. */
  public static final Path DIRECTORY = Path.of("/run/cluster");
  private static final int KEEPERS = 3;

  private final Backend backend;
  private final ClusterSpec spec;
  private final Recorder recorder;
  private final Path logs;
  private final Network network = new Network();
  private final TrafficGate traffic = new TrafficGate();
  private final Identities identities;
  private final ArchiveServer archive;
  private final List<Server> servers = new CopyOnWriteArrayList<>();
  private final List<Server> keepers = new CopyOnWriteArrayList<>();
  private volatile List<Server> nodes = List.of();

  public Cluster(Backend backend, ClusterSpec spec, Recorder recorder, Path logs)
      throws IOException, InterruptedException {
    this.backend = backend;
    this.spec = spec;
    this.recorder = recorder;
    this.logs = Files.createDirectories(logs);
    identities = new Identities(spec.svidLifetime());
    archive = new ArchiveServer(logs.resolve("archive.log"));
  }

  /** Starts all servers and initializes the cluster. */
  public void bootstrap() throws IOException, InterruptedException {
    createSite(spec.nodes());
    if (spec.needsMinio()) {
      archive.start();
    }
    start(servers);
    Files.writeString(logs.resolve("bootstrap.log"),
        runCli("/spike/bootstrap", List.of("bootstrap", "--timeout", "2m")));
  }

  private void createSite(int nodeCount) throws IOException, InterruptedException {
    for (int i = 0; i < KEEPERS; i++) {
      keepers.add(create("keeper"));
    }
    while (nodes.size() < nodeCount) {
      addNode();
    }
  }

  /** Kills all nodes and Keepers at once, and deletes their data. */
  public void destroySite() throws IOException, InterruptedException {
    Parallel.forEach(servers, Server::kill);
    Parallel.forEach(nodes, node -> Shell.run("rm", "-rf", node.disk().data()));
  }

  /** Replaces a destroyed site with one empty node and empty Keepers, under new names. */
  public void startNewSite() throws IOException, InterruptedException {
    nodes = List.of();
    keepers.clear();
    createSite(1);
    start(Stream.concat(nodes.stream(), keepers.stream()).toList());
  }

  /** The lines with this text in the logs of all servers, including former ones. */
  public List<String> searchLogs(String text) throws IOException {
    List<String> found = new ArrayList<>();
    for (Server server : servers) {
      Path log = logs.resolve(server + ".log");
      if (Files.exists(log)) {
        Files.readString(log, StandardCharsets.ISO_8859_1).lines().filter(line -> line.contains(text))
            .forEach(line -> found.add(server + ": " + line));
      }
    }
    return found;
  }

  /** Runs the CLI against this cluster with the SPIFFE ID path {@code identity}, and returns its output. */
  public String runCli(String identity, List<String> arguments) throws IOException, InterruptedException {
    return runCli(identity, arguments, "");
  }

  public String runCli(String identity, List<String> arguments, String input) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(DIRECTORY, "cli");
    Files.createDirectory(directory.resolve("tmp"));
    writeHosts(directory);
    try (DevSocket socket = identities.listen(directory.resolve("api.sock"), identity)) {
      ProcessBuilder command = new ProcessBuilder(
          Stream.concat(Stream.of(spec.launcher().toString()), arguments.stream()).toList());
      command.environment().putAll(Settings.commonEnvironment(directory, socket.endpoint()));
      command.environment()
          .putAll(Map.of("SPIKE_ADDR", Settings.urls(nodes), "SPIKE_NEXUS_KEEPER_PEERS", Settings.urls(keepers)));
      if (spec.needsMinio()) {
        command.environment().putAll(archive.environmentIn(directory));
      }
      return Shell.runWithInput(command, input);
    }
  }

  public List<Server> nodes() {
    return nodes;
  }

  /** The node that a client with this number uses. */
  public Server node(int number) {
    List<Server> current = nodes;
    return current.get(Math.floorMod(number, current.size()));
  }

  public List<Server> nodesOtherThan(Server node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }

  public List<Server> keepers() {
    return List.copyOf(keepers);
  }

  public ClusterSpec spec() {
    return spec;
  }

  public Network network() {
    return network;
  }

  public ArchiveServer archive() {
    return archive;
  }

  public TrafficGate traffic() {
    return traffic;
  }

  public Identities identities() {
    return identities;
  }

  /** Prepares a further node, without starting it. */
  public synchronized Server addNode() throws IOException, InterruptedException {
    Server node = create("nexus");
    nodes = Stream.concat(nodes.stream(), Stream.of(node)).toList();
    return node;
  }

  /** Stops using a node. Its files stay until the end of the run. */
  public synchronized void retire(Server node) throws IOException, InterruptedException {
    nodes = nodesOtherThan(node);
    node.killAndReleaseAddress();
  }

  private Server create(String role) throws IOException, InterruptedException {
    String name = role + "-" + (servers.stream().filter(server -> server.role().equals(role)).count() + 1);
    Server server = new Server(name, DIRECTORY.resolve(name), network.newAddress(), spec.launcher(), identities,
        recorder);
    servers.add(server);
    publishAddresses();
    return server;
  }

  /** Points the server's name to a new address, which it uses from its next start. */
  public synchronized void assignNewAddress(Server server) throws IOException {
    server.moveTo(network.newAddress());
    publishAddresses();
  }

  private void publishAddresses() throws IOException {
    for (Server server : servers) {
      writeHosts(server.directory());
    }
  }

  private void writeHosts(Path directory) throws IOException {
    String hosts = servers.stream().map(server -> server.address() + " " + server + "\n").collect(joining())
        + Network.GATEWAY + " " + ArchiveServer.HOST + "\n";
    Files.move(Files.writeString(directory.resolve("hosts.next"), "127.0.0.1 localhost\n" + hosts),
        directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  public void start(List<Server> stopped) throws IOException, InterruptedException {
    Parallel.forEach(stopped, this::start);
  }

  public void start(Server server) throws IOException, InterruptedException {
    Map<String, String> settings = keepers.contains(server)
        ? Settings.keeperEnvironment(server)
        : Settings.nexusEnvironment(server, nodes, keepers, spec);
    if (spec.needsMinio() && !keepers.contains(server)) {
      settings.putAll(archive.environmentIn(server.directory()));
    }
    server.start(backend, new Backend.Launch(server.name(), server.address(), server.launcher(), server.role(),
        settings, server.directory(), logs.resolve(server + ".log")));
  }

  /** Acts as the service manager: records and restarts servers that have exited. Call it only between faults. */
  public synchronized void restartExited() throws IOException, InterruptedException {
    for (Server server : servers) {
      if (server.recordExit()) {
        start(server);
      }
    }
  }

  /** Kills all servers and keeps their files. */
  public void kill() throws IOException, InterruptedException {
    Parallel.forEach(servers, Server::killAndReleaseAddress);
    archive.kill();
  }

  public void remove() throws IOException, InterruptedException {
    Parallel.forEach(servers, Server::remove);
    archive.kill();
    identities.close();
    Shell.run("rm", "-rf", "--one-file-system", DIRECTORY);
  }
}
