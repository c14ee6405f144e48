package io.spike.dev;

import io.spike.api.config.ForeignAgents;
import io.spike.api.platform.Platform;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One server process (a Nexus store node, or a Keeper of a root key shard) of a development cluster, which may be
 * started and stopped many times. Thread-safe.
 */
final class ChildProcess {

  private static final Duration STOP_GRACE_PERIOD = ServerTraining.stopTimeout(Duration.ofSeconds(15));
  private static final int TAIL_BYTES = 4096;
  private static final Set<String> INHERITED = Set.of(ForeignAgents.ALLOWED, Platform.VARIABLE);
  /** Training runs do too little work for full JIT compilation to pay off. */
  static final String C1_ONLY = "-XX:TieredStopAtLevel=1";
  /**
   * A node's initial young generation, all of it touched before the first GC. The JVM's default is a share of the
   * machine's memory. It grows up to a third of the heap after the first full GC, which only busy nodes reach.
   */
  private static final int YOUNG_MEGABYTES = 48;

  /**
   * How to run a process.
   *
   * @param name as shown by {@code spike dev ps}
   * @param mainClass run through {@link ChildMain}
   * @param environment added to the user's environment, minus its SPIKE and SPIFFE variables
   * @param heapMegabytes the maximum heap
   * @param data its data directory; null for a stateless process
   * @param isListening whether it accepts requests yet
   */
  record LaunchSpec(String name, String mainClass, Map<String, String> environment, int heapMegabytes, String address,
      @Nullable Path data, Path log, Path audit, BooleanSupplier isListening) {}

  /** Notified when processes start and exit. Must not block. */
  interface Listener {

    void onStarted(ChildProcess child);

    /** The process has exited; {@code requested} is false if it exited unexpectedly. */
    void onExited(ChildProcess child, int status, boolean requested);
  }

  private final LaunchSpec spec;
  private final Listener listener;
  private @Nullable Process process;
  private boolean shouldRun;

  /** Does not start it. */
  ChildProcess(LaunchSpec spec, Listener listener) {
    this.spec = spec;
    this.listener = listener;
  }

  LaunchSpec spec() {
    return spec;
  }

  /** Starts the process if needed, without waiting for it to listen. */
  synchronized void start() throws DevException {
    if (isRunning())
      return;
    try {
      Files.createDirectories(spec.log.getParent());
      ProcessBuilder builder = new ProcessBuilder(command());
      builder.environment().keySet().removeIf(name -> name.startsWith("SPIKE_") && !INHERITED.contains(name)
          || name.startsWith("SPIFFE_"));
      builder.environment().putAll(spec.environment);
      builder.redirectError(ProcessBuilder.Redirect.appendTo(spec.log.toFile()));
      builder.redirectOutput(ProcessBuilder.Redirect.appendTo(spec.audit.toFile()));
      Process started = builder.start();
      listener.onStarted(this);
      process = started;
      shouldRun = true;
      var _ = started.onExit().thenAccept(this::ended);
    } catch (IOException e) {
      throw new DevException(spec.name + " cannot be started: " + e.getMessage(), e);
    }
  }

  /** Restarts a process that exited unexpectedly, unless it has since been stopped or killed. */
  synchronized void restart() throws DevException {
    if (shouldRun)
      start();
  }

  synchronized boolean shouldRun() {
    return shouldRun;
  }

  /** Sends SIGTERM without waiting. A node transfers leadership and flushes. */
  synchronized void requestStop() {
    shouldRun = false;
    // Process.destroy() would also close its standard input, which signals that the parent died.
    if (process != null)
      process.toHandle().destroy();
  }

  /** Ends the process immediately, without a leadership transfer and without waiting. */
  synchronized void requestImmediateStop() {
    shouldRun = false;
    if (process != null)
      process.destroy();
  }

  /** Waits for exit; kills the process after a grace period. */
  void awaitStopped() throws DevException {
    Process stopping = currentProcess();
    if (stopping == null)
      return;
    try {
      if (!stopping.waitFor(STOP_GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
        stopping.destroyForcibly();
        stopping.waitFor();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DevException("interrupted while waiting for " + spec.name + " to stop", e);
    }
  }

  /** Sends SIGKILL and waits for exit. */
  void kill() throws DevException {
    synchronized (this) {
      shouldRun = false;
      if (process != null)
        process.destroyForcibly();
    }
    awaitStopped();
  }

  /** The PID; 0 if not running. */
  synchronized long pid() {
    return process != null && process.isAlive() ? process.pid() : 0;
  }

  boolean isRunning() {
    return pid() != 0;
  }

  /** The log's path and last line, to append to an error message. */
  String logTail() {
    try (RandomAccessFile in = new RandomAccessFile(spec.log.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(TAIL_BYTES, in.length())];
      in.seek(in.length() - tail.length);
      in.readFully(tail);
      String[] lines = new String(tail, StandardCharsets.UTF_8).strip().split("\n");
      return "; " + spec.log + " ends with: " + lines[lines.length - 1];
    } catch (IOException e) {
      return "; its log cannot be read: " + e.getMessage();
    }
  }

  private synchronized @Nullable Process currentProcess() {
    return process;
  }

  private void ended(Process exited) {
    boolean requested;
    synchronized (this) {
      requested = !shouldRun;
    }
    listener.onExited(this, exited.exitValue(), requested);
  }

  /** The JVM options that the launcher would add to a server. */
  private static List<String> userJvmOptions() {
    return Stream.of(System.getenv().getOrDefault("SPIKE_JVM_OPTIONS", "").split(" ")).filter(word -> !word.isEmpty())
        .toList();
  }

  /** The JVM options to use or record the AOT cache. */
  private List<String> aotOptions(Path dist) {
    ServerCache cache = isKeeper() ? ServerCache.KEEPER : ServerCache.NEXUS;
    String recordings = System.getProperty(ServerTraining.RECORDING_PROPERTY);
    if (recordings != null) {
      return spec.name.equals(cache.recordingProcess())
          ? ServerTraining.recordingOptions(cache.recordingIn(Path.of(recordings)))
          : List.of(C1_ONLY);
    }
    Path file = cache.fileIn(dist);
    return Files.exists(file) ? List.of("-XX:AOTCache=" + file) : List.of();
  }

  private boolean isKeeper() {
    return spec.data == null;
  }

  private List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String dist = System.getProperty("spike.dist");
    if (dist != null) {
      command.add("@" + Path.of(dist, "server.flags"));
      command.add("@" + Path.of(dist, Platform.CURRENT.isLinux() ? "linux.flags" : "portable.flags"));
      if (isKeeper())
        command.add("@" + Path.of(dist, "keeper.flags"));
      command.addAll(aotOptions(Path.of(dist)));
    }
    if (!isKeeper()) {
      int young = Math.min(YOUNG_MEGABYTES, spec.heapMegabytes / 3);
      command.addAll(List.of("-XX:NewSize=" + young + "m", "-Xms" + 2 * young + "m"));
    }
    command.addAll(userJvmOptions());
    command.add("-Xmx" + spec.heapMegabytes + "m");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), ChildMain.class.getName(), spec.mainClass));
    return command;
  }
}
