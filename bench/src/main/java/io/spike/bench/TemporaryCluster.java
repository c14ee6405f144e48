package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.dev.Trees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  private static final Duration START = Duration.ofMinutes(2);
  private static final Duration STOP = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** In MiB; ample, so that GC pressure does not affect results. */
  private static final String HEAP = "1024";

  /** In bytes. The cipher benchmark exceeds a node's default limit of 64 KiB. */
  private static final int MAX_PLAINTEXT = 16 << 20;

  /** The JVM options under test, and the marker by which CI finds the processes that its tests started. */
  private static final Set<String> KEPT = Set.of("SPIKE_JVM_OPTIONS", "SPIKE_CI_MARK");

  private final Process dev;
  private final Path directory;
  private final Thread atExit;
  private @Nullable Cluster connected;

  private TemporaryCluster(Process dev, Path directory) {
    this.dev = dev;
    this.directory = directory;
    this.atExit = new Thread(this::removeAtExit, "stop-cluster");
    Runtime.getRuntime().addShutdownHook(atExit);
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
    try {
      Path directory = Files.createTempDirectory(parent, "cluster-");
      Path data = directory.resolve("data");
      File log = directory.resolve("dev.log").toFile();
      ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "dev", "--data", data.toString(), "--heap",
          HEAP, "--set", "SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE=" + MAX_PLAINTEXT);
      variables.forEach(variable -> builder.command().addAll(List.of("--set", variable)));
      isolateEnvironment(builder.environment());
      TemporaryCluster own = new TemporaryCluster(builder.redirectErrorStream(true).redirectOutput(log).start(),
          directory);
      own.connect(data, log.toPath());
      return own;
    } catch (IOException e) {
      throw new BenchException("cannot start a cluster in " + parent + ": " + e.getMessage(), e);
    }
  }

  /** Removes variables that belong to another cluster. */
  static void isolateEnvironment(Map<String, String> environment) {
    environment.keySet()
        .removeIf(name -> name.startsWith("SPIKE_") && !KEPT.contains(name) || name.startsWith("SPIFFE_"));
    environment.put("SPIKE_BUILD", "never");
  }

  private void connect(Path data, Path log) throws BenchException, InterruptedException, IOException {
    boolean done = false;
    try {
      DevFile file = awaitReady(data.resolve(DevFile.NAME), log);
      connected = RunningCluster.ofDev(file, file.addresses());
      done = true;
    } finally {
      if (!done)
        close();
    }
  }

  private DevFile awaitReady(Path file, Path log) throws BenchException, InterruptedException, IOException {
    long end = System.nanoTime() + START.toNanos();
    while (!Files.exists(file)) {
      if (dev.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS))
        throw new BenchException("'spike dev' exited with status " + dev.exitValue() + ":\n" + Files.readString(log));
      if (System.nanoTime() > end)
        throw new BenchException(
            "'spike dev' is not ready after " + START.toSeconds() + " s:\n" + Files.readString(log));
    }
    return DevFile.read(file);
  }

  @Override
  public ClientSettings settings() {
    return connected().settings();
  }

  @Override
  public Optional<DevFile> dev() {
    return connected().dev();
  }

  @Override
  public String description() {
    return "(temporary) at " + connected().description();
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return connected().processes();
  }

  private Cluster connected() {
    if (connected == null)
      throw new IllegalStateException("the cluster is not up");
    return connected;
  }

  @Override
  public void close() throws BenchException {
    if (connected != null)
      connected.close();
    remove();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException _) {
      // The JVM is exiting, and the hook has nothing left to do.
    }
  }

  private void removeAtExit() {
    try {
      remove();
    } catch (BenchException e) {
      System.err.println("bench: " + e.getMessage());
    }
  }

  /** Synchronized because an interrupted benchmark fails and closes the cluster while the shutdown hook runs. */
  private synchronized void remove() throws BenchException {
    dev.destroy();
    try {
      if (!dev.waitFor(STOP.toMillis(), TimeUnit.MILLISECONDS)) {
        dev.destroyForcibly();
        throw new BenchException("'spike dev' (process " + dev.pid() + ") did not stop within " + STOP.toSeconds()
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
