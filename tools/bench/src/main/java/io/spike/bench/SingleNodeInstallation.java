package io.spike.bench;

import io.spike.dev.Trees;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.HeldPorts;
import io.spike.identity.dev.IssuedSvid;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A temporary node and its Keeper, started as on a server: by the launcher, with certificates in files. Unlike in
 * {@code spike dev}, no parent process polls them or sizes their heaps.
 */
final class SingleNodeInstallation implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Path launcher;
  private final Path directory;
  private final DevAuthority authority = DevAuthority.create(DevAuthority.DEFAULT_TRUST_DOMAIN, Duration.ofDays(1));
  private final HeldPorts ports = new HeldPorts();
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final Thread shutdownHook = new Thread(this::stopAndDelete, "stop-servers");

  SingleNodeInstallation(Path launcher, Path parent) throws IOException {
    this.launcher = launcher;
    this.directory = Files.createTempDirectory(parent, "node-");
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Removed on close. */
  Path directory() {
    return directory;
  }

  /** Returns the node and the Keeper, in that order, once bootstrap has verified that the node is unsealed. */
  List<ProcessHandle> start() throws BenchException, IOException, InterruptedException {
    Files.writeString(directory.resolve("ca.pem"), Pem.of(authority.x509Bundle()));
    String keeperAddress = nextAddress();
    String nodeAddress = nextAddress();
    Map<String, String> sharing = Map.of("SPIKE_NEXUS_KEEPER_PEERS", "https://" + keeperAddress,
        "SPIKE_NEXUS_SHAMIR_SHARES", "1", "SPIKE_NEXUS_SHAMIR_THRESHOLD", "1");
    Process keeper = launch("keeper", List.of(Map.of("SPIKE_KEEPER_TLS_PORT", keeperAddress)));
    Process node = launch("nexus", List.of(sharing, Map.of(
        "SPIKE_NEXUS_CLUSTER", UUID.randomUUID().toString(),
        "SPIKE_NEXUS_NODE", "nexus-1",
        "SPIKE_NEXUS_MEMBERS", "nexus-1@" + nextAddress() + "=https://" + nodeAddress,
        "SPIKE_NEXUS_TLS_PORT", nodeAddress,
        "SPIKE_NEXUS_VAULT_PORT", nextAddress(),
        "SPIKE_NEXUS_HEALTH_PORT", nextAddress(),
        "SPIKE_NEXUS_DATA_DIR", directory.resolve("data").toString())));
    Process bootstrap = launch("bootstrap", List.of(sharing, Map.of("SPIKE_NEXUS_API_URL", "https://" + nodeAddress,
        "SPIKE_BOOTSTRAP_TIMEOUT", START_TIMEOUT.toSeconds() + "s")));
    while (!bootstrap.waitFor(POLL_INTERVAL)) {
      if (!keeper.isAlive() || !node.isAlive())
        throw failureOf(node.isAlive() ? "keeper" : "nexus");
    }
    if (bootstrap.exitValue() != 0)
      throw failureOf("bootstrap");
    return List.of(node.toHandle(), keeper.toHandle());
  }

  private String nextAddress() throws IOException {
    return "127.0.0.1:" + ports.next();
  }

  private Process launch(String program, List<Map<String, String>> settings) throws IOException {
    IssuedSvid svid = authority.issue(new SpiffeId(authority.trustDomain(), "/spike/" + program));
    Path certificate = Files.writeString(directory.resolve(program + ".pem"), Pem.of(svid.chain()));
    Path key = Files.writeString(directory.resolve(program + ".key"), Pem.of(svid.key()));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    ProcessBuilder builder = new ProcessBuilder(launcher.toString(), program);
    TemporaryCluster.isolateEnvironment(builder.environment());
    builder.environment().putAll(Map.of(SvidConfig.CERT_FILE, certificate.toString(), SvidConfig.KEY_FILE,
        key.toString(), SvidConfig.BUNDLE_FILE, directory.resolve("ca.pem").toString(), "SPIKE_TRUST_ROOT",
        authority.trustDomain(), "HOME", directory.toString(), "XDG_CONFIG_HOME", directory.toString()));
    settings.forEach(builder.environment()::putAll);
    Process process = builder.redirectErrorStream(true).redirectOutput(logOf(program).toFile()).start();
    processes.add(process);
    return process;
  }

  private Path logOf(String program) {
    return directory.resolve(program + ".log");
  }

  private BenchException failureOf(String program) throws IOException {
    return new BenchException("'spike " + program + "' failed:\n" + Files.readString(logOf(program)).strip());
  }

  private synchronized void stopAndDelete() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    try {
      if (Files.exists(directory))
        Trees.delete(directory);
    } catch (IOException e) {
      System.err.println("bench: " + directory + " cannot be removed: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    stopAndDelete();
    ports.close();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }
}
