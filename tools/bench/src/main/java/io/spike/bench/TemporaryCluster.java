package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.dev.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A temporary cluster: {@code spike dev} as a child process in an empty directory. Both are removed afterwards, even if
 * the benchmark is interrupted.
 */
final class TemporaryCluster implements Cluster {

  static final int DEFAULT_NODES = 3;
  private static final String DATA_DIRECTORY = "data";
  private static final String LOG_FILE = "dev.log";
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** In MiB; ample, so that GC pressure does not affect results. */
  private static final String HEAP_MIB = "1024";

  /** The JVM options under test, and the marker by which CI finds the processes that its tests started. */
  private static final Set<String> INHERITED_VARIABLES = Set.of("SPIKE_JVM_OPTIONS", "SPIKE_CI_MARK");

  private final List<String> command;
  private final Path directory;
  private final Thread shutdownHook;
  private volatile Process devProcess;
  private @Nullable Cluster connectedCluster;

  private TemporaryCluster(List<String> command, Path directory) throws IOException {
    this.command = command;
    this.directory = directory;
    this.devProcess = launch(command, directory);
    this.shutdownHook = new Thread(this::removeAtExit, "stop-cluster");
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /**
   * Starts a cluster and waits until it accepts writes.
   *
   * @param launcher the {@code spike} command
   * @param parent of its data directory
   */
  static TemporaryCluster start(Path launcher, Path parent) throws BenchException, InterruptedException {
    return start(launcher, parent, List.of());
  }

  /** Like {@link #start(Path, Path)}, with more values for {@code spike dev --set}. */
  static TemporaryCluster start(Path launcher, Path parent, List<String> variables)
      throws BenchException, InterruptedException {
    return start(launcher, parent, DEFAULT_NODES, variables);
  }

  static TemporaryCluster start(Path launcher, Path parent, int nodes, List<String> variables)
      throws BenchException, InterruptedException {
    return startWithFlags(launcher, parent, nodes, setFlags(variables));
  }

  /** Starts a cluster without bootstrapping it, so that a backup can be restored. */
  static TemporaryCluster startEmpty(Path launcher, Path parent) throws BenchException, InterruptedException {
    return startWithFlags(launcher, parent, DEFAULT_NODES, List.of("--empty"));
  }

  private static TemporaryCluster startWithFlags(Path launcher, Path parent, int nodes, List<String> flags)
      throws BenchException, InterruptedException {
    try {
      Path directory = Files.createTempDirectory(parent, "cluster-");
      List<String> command = new ArrayList<>(List.of(launcher.toString(), "dev", "--data-dir",
          directory.resolve(DATA_DIRECTORY).toString(), "--heap", HEAP_MIB, "--nodes", Integer.toString(nodes)));
      command.addAll(flags);
      TemporaryCluster cluster = new TemporaryCluster(command, directory);
      cluster.connect();
      return cluster;
    } catch (IOException e) {
      throw new BenchException("cannot start a cluster in " + parent + ": " + e.getMessage(), e);
    }
  }

  private static List<String> setFlags(List<String> variables) {
    return variables.stream().flatMap(variable -> Stream.of("--set", variable)).toList();
  }

  private static Process launch(List<String> command, Path directory) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    isolateEnvironment(builder.environment());
    return builder.redirectErrorStream(true).redirectOutput(directory.resolve(LOG_FILE).toFile()).start();
  }

  /** Restarts the cluster on the same data and ports, with more values for {@code spike dev --set}. */
  void restartWith(List<String> variables) throws BenchException, IOException, InterruptedException {
    connectedCluster().close();
    connectedCluster = null;
    devProcess.destroy();
    if (!devProcess.waitFor(STOP_TIMEOUT))
      throw new BenchException("'spike dev' did not stop within " + STOP_TIMEOUT.toSeconds() + " s");
    Files.deleteIfExists(devFilePath());
    command.addAll(setFlags(variables));
    devProcess = launch(command, directory);
    connect();
  }

  /** Removes variables that belong to another cluster. */
  static void isolateEnvironment(Map<String, String> environment) {
    environment.keySet()
        .removeIf(
            name -> name.startsWith("SPIKE_") && !INHERITED_VARIABLES.contains(name) || name.startsWith("SPIFFE_"));
    environment.put("SPIKE_BUILD", "never");
  }

  private void connect() throws BenchException, InterruptedException, IOException {
    boolean succeeded = false;
    try {
      DevFile file = awaitReady(devFilePath(), directory.resolve(LOG_FILE));
      connectedCluster = RunningCluster.ofDev(file, file.addresses());
      succeeded = true;
    } finally {
      if (!succeeded)
        close();
    }
  }

  private Path devFilePath() {
    return directory.resolve(DATA_DIRECTORY).resolve(DevFile.NAME);
  }

  private DevFile awaitReady(Path file, Path log) throws BenchException, InterruptedException, IOException {
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!Files.exists(file)) {
      if (devProcess.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS))
        throw new BenchException(
            "'spike dev' exited with status " + devProcess.exitValue() + ":\n" + Files.readString(log));
      if (System.nanoTime() > end)
        throw new BenchException(
            "'spike dev' is not ready after " + START_TIMEOUT.toSeconds() + " s:\n" + Files.readString(log));
    }
    return DevFile.read(file);
  }

  @Override
  public ClientSettings settings() {
    return connectedCluster().settings();
  }

  @Override
  public Optional<DevFile> devFile() {
    return connectedCluster().devFile();
  }

  @Override
  public String description() {
    return "(temporary) at " + connectedCluster().description();
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return connectedCluster().processes();
  }

  private Cluster connectedCluster() {
    if (connectedCluster == null)
      throw new IllegalStateException("the cluster is not up");
    return connectedCluster;
  }

  @Override
  public void close() throws BenchException {
    if (connectedCluster != null)
      connectedCluster.close();
    stopAndDelete();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // The JVM is exiting, and the hook has nothing left to do.
    }
  }

  private void removeAtExit() {
    try {
      stopAndDelete();
    } catch (BenchException e) {
      System.err.println("bench: " + e.getMessage());
    }
  }

  /** Synchronized because an interrupted benchmark fails and closes the cluster while the shutdown hook runs. */
  private synchronized void stopAndDelete() throws BenchException {
    devProcess.destroy();
    try {
      if (!devProcess.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        devProcess.destroyForcibly();
        throw new BenchException(
            "'spike dev' (process " + devProcess.pid() + ") did not stop within " + STOP_TIMEOUT.toSeconds()
                + " s and was killed; its data is in " + directory);
      }
      if (Files.exists(directory))
        Trees.delete(directory);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new BenchException(directory + " cannot be removed: " + e.getMessage(), e);
    }
  }
}
