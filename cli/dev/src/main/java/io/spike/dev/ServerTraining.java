package io.spike.dev;

import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.api.config.ForeignAgents;
import io.spike.api.platform.Platform;
import io.spike.api.wire.BadMessageException;
import io.spike.cli.Spike;
import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadSvidSource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the servers' AOT caches of loaded and linked classes, which shorten startup. In a development cluster, the
 * Keeper records a training run, and so does one node as leader and follower. A cache is ignored by other JVMs and after any jar changes.
 */
final class ServerTraining {

  /** System property of {@code spike dev}: the directory to which servers write their recordings on exit. */
  static final String RECORDING_PROPERTY = "spike.training";

  private static final String RECORDING_NODE = ServerCache.NEXUS.recordingProcess();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  /** A JVM writes its recording or cache as it exits, which can take minutes on a busy machine. Only a hang takes this long. */
  static final Duration EXIT_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(10);
  /** Below Linux's ephemeral ports, which any outgoing connection could use. */
  private static final String PORT = "22000";
  /** Code that is optimized from the profiles of a training run stays slower than with a node's own. */
  private static final List<String> NO_PROFILES = List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining");
  private static final Logger LOG = LoggerFactory.getLogger(ServerTraining.class);

  private ServerTraining() {}

  /**
   * Writes the caches.
   *
   * @param java the JVM that will use them
   * @param dist the distribution, with a complete {@code lib}
   * @throws IOException if the training run fails
   */
  static void run(Path java, Path dist) throws IOException, InterruptedException {
    for (ServerCache cache : ServerCache.values()) {
      Files.deleteIfExists(cache.fileIn(dist));
    }
    Path workDirectory = Files.createTempDirectory("spike-training-");
    try {
      List<String> server = List.of(java.toString(), "@" + dist.resolve("server.flags"), "-cp",
          dist.resolve("lib") + "/*");
      runTraining(withArguments(server, ChildProcess.C1_ONLY, "-D" + RECORDING_PROPERTY + "=" + workDirectory,
          "-Dspike.dist=" + dist,
          Spike.class.getName(),
          "dev", "--data-dir",
          workDirectory.resolve("data").toString(), "--keepers", "1", "--port", PORT), workDirectory);
      for (ServerCache cache : ServerCache.values()) {
        Path file = cache.fileIn(dist);
        createCache(withArguments(withArguments(server, NO_PROFILES.toArray(String[]::new)), "-XX:AOTMode=create",
            "-XX:AOTConfiguration=" + cache.recordingIn(workDirectory), "-XX:AOTCache=" + file), workDirectory);
        if (!Files.exists(file)) {
          throw new IOException("the JVM wrote no AOT cache to " + file);
        }
      }
    } finally {
      Trees.delete(workDirectory);
    }
  }

  /** How long {@code spike dev} waits for a server to exit: killing one that records would lose its recording. */
  static Duration stopTimeout(Duration usual) {
    return System.getProperty(RECORDING_PROPERTY) == null ? usual : EXIT_TIMEOUT;
  }

  private static List<String> withArguments(List<String> command, String... more) {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(more));
    return all;
  }

  /** The JVM options for recording. */
  static List<String> recordingOptions(Path configuration) {
    return Stream.concat(Stream.of("-XX:AOTMode=record", "-XX:AOTConfiguration=" + configuration), NO_PROFILES.stream())
        .toList();
  }

  /** Starts the cluster, sends it requests and stops it. */
  private static void runTraining(List<String> command, Path workDirectory) throws IOException, InterruptedException {
    Process dev = start(command, workDirectory);
    try {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      Path ready = workDirectory.resolve("data").resolve(DevFile.NAME);
      while (!Files.exists(ready)) {
        if (!dev.isAlive() || System.nanoTime() > deadline) {
          throw new IOException("the training cluster did not start: " + output(workDirectory));
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
      sendLoad(DevFile.read(ready));
    } finally {
      dev.destroy();
      awaitExit(dev, workDirectory);
    }
  }

  private static void sendLoad(DevFile cluster) throws IOException, InterruptedException {
    SpiffeId nexus = new SpiffeId(cluster.trustRoot(), "/spike/nexus");
    try (SvidSource identity = WorkloadSvidSource.open(cluster.socket(), IDENTITY_TIMEOUT, _ -> true);
        SpikeClient client = SpikeClient
            .open(ClientSettings.of(cluster.addresses(), identity, id -> id.isAtOrBelow(nexus)));
        SpikeClient recordingNodeClient = SpikeClient.open(ClientSettings
            .of(cluster.addresses(), identity, id -> id.isAtOrBelow(nexus))
            .withOnly(List.of(URI.create(cluster.addresses().getFirst()))));
        SecretValues values = SecretValues.of(Map.of("user", "app", "password", "rehearsal"))) {
      client.tenants().create(TenantRequest.of("acme"));
      client.put("tenants/acme/db/0", values);
      sendRequests(cluster, client, recordingNodeClient, values);
      makeRecordingNodeLeader(cluster, client, values);
    } catch (SpikeException e) {
      throw new IOException("the training cluster did not respond: " + e.getMessage(), e);
    }
  }

  /** Sends requests to the recording node in both roles. A failure, as on a very busy machine, leaves a usable cache. */
  private static void sendRequests(DevFile cluster, SpikeClient client, SpikeClient recordingNodeClient,
      SecretValues values) throws InterruptedException {
    try {
      TrainingLoad load = new TrainingLoad(recordingNodeClient, values, cluster.vault(),
          VaultLogin.token(cluster, cluster.socket()), cluster.bundle());
      transferLeadership(client, RECORDING_NODE);
      load.send();
      transferLeadership(client, "nexus-2");
      load.send();
    } catch (IOException | SpikeException | BadMessageException e) {
      LOG.warn("the AOT cache lacks some classes, so a node's first requests will be slower: {}", e.getMessage());
    }
  }

  private static void transferLeadership(SpikeClient client, String node) {
    if (!node.equals(client.cluster().leader())) {
      client.members().lead(node);
    }
  }

  /** Makes the recording node the leader, because clients wait while a new leader loads its classes. */
  private static void makeRecordingNodeLeader(DevFile cluster, SpikeClient client, SecretValues values)
      throws IOException {
    try {
      // By name, because the recording node may become the leader at any time.
      String leader = client.cluster().leader();
      if (leader != null && !leader.equals(RECORDING_NODE)) {
        ControlClient.requestOnce(cluster, "kill", leader);
        client.put("tenants/acme/db/0", values);
      }
      // The second leader transfers leadership to the recording node, the only one left.
      if (!RECORDING_NODE.equals(client.cluster().leader())) {
        ControlClient.requestOnce(cluster, "stop", "leader");
      }
    } catch (DevException | SpikeException e) {
      LOG.warn("the AOT cache lacks the classes that only a leader loads: {}", e.getMessage());
    }
  }

  private static void createCache(List<String> command, Path workDirectory) throws IOException, InterruptedException {
    int status = awaitExit(start(command, workDirectory), workDirectory);
    if (status != 0) {
      throw new IOException(
          "the JVM did not create an AOT cache, exit status " + status + ": " + output(workDirectory));
    }
  }

  private static Process start(List<String> command, Path workDirectory) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(workDirectory.resolve("output").toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("SPIKE_") && !name.equals("SPIKE_CI_MARK")
        && !name.equals(Platform.VARIABLE));
    builder.environment().keySet().removeAll(ForeignAgents.VARIABLES);
    return builder.start();
  }

  private static int awaitExit(Process process, Path workDirectory) throws IOException, InterruptedException {
    if (!process.waitFor(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IOException("training took more than " + EXIT_TIMEOUT.toSeconds() + " s: " + output(workDirectory));
    }
    return process.exitValue();
  }

  private static String output(Path workDirectory) throws IOException {
    return Files.readString(workDirectory.resolve("output")).strip();
  }
}
