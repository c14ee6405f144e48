package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.MemberDetails;
import io.spike.cli.context.DevFile;
import io.spike.client.SpikeClient;
import io.spike.identity.ExternalTls;
import io.spike.identity.Tls;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A local SPIKE cluster that is accessed like Vault: through its KV v2 API, with a token. Requests go to all nodes. */
final class SpikeKvCluster implements VaultApiCluster {

  static final String NAME = "SPIKE";

  private static final Pattern TOKEN = Pattern.compile("export VAULT_TOKEN='(.*)'");

  private final String name;
  private final HeldPorts ports;
  private final TemporaryCluster cluster;
  private final DevProcesses nodes;
  private final SpikeKvClient client;

  private SpikeKvCluster(String name, HeldPorts ports, TemporaryCluster cluster, DevProcesses nodes,
      SpikeKvClient client) {
    this.name = name;
    this.ports = ports;
    this.cluster = cluster;
    this.nodes = nodes;
    this.client = client;
  }

  /** Returns a stopped cluster. */
  static SpikeKvCluster create(int nodeCount, boolean nativeTls, int valueBytes)
      throws BenchException, IOException, InterruptedException {
    return create(nodeCount, nativeTls, valueBytes, new DelayedNetwork(Duration.ZERO));
  }

  /** Returns a stopped cluster whose nodes reach each other through {@code network}. */
  static SpikeKvCluster create(int nodeCount, boolean nativeTls, int valueBytes, DelayedNetwork network)
      throws BenchException, IOException, InterruptedException {
    return create(Bench.launcher(), NAME, nodeCount, nativeTls, valueBytes, network);
  }

  /** Returns a stopped cluster of the version that {@code launcher} runs. */
  static SpikeKvCluster createFrom(Path launcher, String name, int nodeCount, int valueBytes)
      throws BenchException, IOException, InterruptedException {
    return create(launcher, name, nodeCount, /* nativeTls= */ false, valueBytes, new DelayedNetwork(Duration.ZERO));
  }

  private static SpikeKvCluster create(Path launcher, String name, int nodeCount, boolean nativeTls, int valueBytes,
      DelayedNetwork network) throws BenchException, IOException, InterruptedException {
    HeldPorts reservedPorts = new HeldPorts();
    List<Integer> ports = reservedPorts.next(nodeCount);
    List<String> variables = new ArrayList<>();
    for (int i = 0; i < nodeCount; i++) {
      variables.add("nexus-" + (i + 1) + ":SPIKE_NEXUS_VAULT_PORT=127.0.0.1:" + ports.get(i));
    }
    if (nativeTls) {
      variables.add("SPIKE_NEXUS_TOKEN_LISTENER_TLS=native");
    }
    TemporaryCluster cluster = TemporaryCluster.start(launcher, Bench.workDirectory(), nodeCount, variables);
    try {
      if (network.hasDelay()) {
        // The ports are known only after the first start.
        cluster.restartWith(routeMembers(cluster, network));
      }
      DevFile dev = cluster.devFile().orElseThrow();
      KvClient client = new KvClient(ExternalTls.context(dev.bundle(), null, Map.of()), ports, token(launcher, dev),
          valueBytes);
      client.createKeyAndRole();
      KvClient mtls = new KvClient(Tls.client(cluster.settings().identity(), cluster.settings().isNexus()),
          dev.addresses().stream().map(address -> URI.create(address).getPort()).toList(), "", valueBytes);
      SpikeKvCluster created = new SpikeKvCluster(name, reservedPorts, cluster, new DevProcesses(dev),
          new SpikeKvClient(client, mtls));
      created.stop();
      return created;
    } catch (BenchException | IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      reservedPorts.close();
      throw e;
    }
  }

  /** Returns a member list for each node, with its own Raft address and the proxies of the others. */
  private static List<String> routeMembers(Cluster cluster, DelayedNetwork network) throws IOException {
    List<String> variables = new ArrayList<>();
    try (SpikeClient spike = SpikeClient.open(cluster.settings())) {
      List<MemberDetails> members = spike.members().list();
      for (MemberDetails node : members) {
        List<String> entries = new ArrayList<>();
        for (MemberDetails peer : members) {
          int port = URI.create("//" + peer.raftAddress()).getPort();
          entries.add(peer.name() + "@127.0.0.1:" + (peer.equals(node) ? port : network.routeTo(port)) + "="
              + peer.address());
        }
        variables.add(node.name() + ":SPIKE_NEXUS_MEMBERS=" + String.join(",", entries));
      }
    }
    return variables;
  }

  static String token(Path launcher, DevFile dev) throws BenchException, IOException {
    ProcessBuilder command = new ProcessBuilder(launcher.toString(), "dev", "env", "--data-dir",
        dev.bundle().resolveSibling("").toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
    TemporaryCluster.isolateEnvironment(command.environment());
    try (InputStream output = command.start().getInputStream()) {
      Matcher token = TOKEN.matcher(new String(output.readAllBytes(), UTF_8));
      if (!token.find()) {
        throw new BenchException("'spike dev env' did not print VAULT_TOKEN");
      }
      return token.group(1);
    }
  }

  /** Creates a directory on the cluster's disk that is removed with the cluster. */
  Path createScratchDirectory(String name) throws IOException {
    return Files.createDirectory(cluster.directory().resolve(name));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public int nodes() {
    return nodes.dev().addresses().size();
  }

  @Override
  public boolean needsWarmUp() {
    return true;
  }

  @Override
  public boolean supports(KvWorkload workload) {
    return true;
  }

  @Override
  public void start() throws BenchException, InterruptedException {
    nodes.runOnAllNodes("start");
    try (SpikeClient spike = SpikeClient.open(cluster.settings())) {
      ClusterHealth.await(spike);
    }
  }

  @Override
  public Client client() {
    return client;
  }

  @Override
  public KvClient client(int node) {
    return client.tokenListener().onlyTo(node);
  }

  @Override
  public Path dataDirectory(int node) {
    return nodes.dev().bundle().resolveSibling("nexus-" + (node + 1));
  }

  @Override
  public void stop() throws BenchException, InterruptedException {
    nodes.runOnAllNodes("stop");
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return cluster.processes();
  }

  @Override
  public void close() throws BenchException {
    try (ports) {
      cluster.close();
    }
  }
}
