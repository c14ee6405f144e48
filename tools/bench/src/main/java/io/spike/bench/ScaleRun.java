package io.spike.bench;

import io.spike.api.SecretValues;
import io.spike.bench.http.TokenConnection;
import io.spike.cli.context.DevFile;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** Runs the steps of {@code bench.sh scale} on one temporary node. Requires Linux. */
final class ScaleRun {

  private static final int FLOOD_CLIENTS = 64;
  private static final Duration IDLE_PROBE = Duration.ofSeconds(5);
  private static final Duration IDLE_CHECK = Duration.ofMillis(200);
  private static final double IDLE_CPU_SECONDS = 0.04;
  private static final int MAX_IDLE_CHECKS = 150;
  private static final double TICKS_PER_SECOND = 100;

  /**
   * In seconds.
   *
   * @param worst the longest request of another client during the step, if the step has one
   * @param usualWorst the same, just before the step
   * @param failure empty if the step succeeded
   */
  record Result(double elapsed, double nodeCpu, double cliCpu, double worst, double usualWorst, String failure) {}

  private final TemporaryCluster cluster;
  private final Path launcher;
  private final Map<String, String> variables;
  private final TokenRequests requests;

  ScaleRun(TemporaryCluster cluster, Path launcher, Organization organization)
      throws BenchException, IOException, InterruptedException {
    this.cluster = cluster;
    this.launcher = launcher;
    this.variables = new HashMap<>(organization.variables());
    this.requests = TokenRequests.of(launcher, cluster.devFile().orElseThrow());
    organization.store(cluster, requests);
  }

  Result run(ScaleStep step) throws Exception {
    if (step.has("new-ca"))
      replaceCa();
    awaitIdle();
    if (!step.has("reader") && !step.has("writer"))
      return measure(step);
    try (SpikeClient client = SpikeClient.open(cluster.settings().withDeadline(Duration.ofMinutes(2)))) {
      String path = "tenants/" + variables.get("LAST") + "/prod/app0/api";
      Runnable request = step.has("reader")
          ? () -> client.get(path)
          : () -> client.put(path, SecretValues.of(Map.of("API_KEY", "probe")));
      // The first one includes the handshake.
      request.run();
      double usual = worstDuring(new FutureTask<>(() -> {
        Thread.sleep(IDLE_PROBE);
        return "";
      }), request);
      FutureTask<Result> task = new FutureTask<>(() -> measure(step));
      double worst = worstDuring(task, request);
      Result result = task.get();
      return new Result(result.elapsed, result.nodeCpu, result.cliCpu, worst, usual, result.failure);
    }
  }

  /** Otherwise a step would share the processors with the compaction and JIT compilation that earlier ones have caused. */
  private void awaitIdle() throws InterruptedException {
    for (int i = 0; i < MAX_IDLE_CHECKS; i++) {
      double before = nodeCpu();
      Thread.sleep(IDLE_CHECK);
      if (nodeCpu() - before <= IDLE_CPU_SECONDS)
        return;
    }
  }

  /** A development cluster gets a new CA at each start. */
  private void replaceCa() throws BenchException, IOException, InterruptedException {
    DevFile dev = cluster.devFile().orElseThrow();
    Files.copy(dev.bundle(), cluster.directory().resolve("old-ca.crt"));
    // The new CA is backdated by as much, and must not be from before the isolation.
    variables.put("ISOLATED", Instant.now().minusSeconds(10).toString());
    cluster.restartWith(List.of());
  }

  private static double worstDuring(FutureTask<?> task, Runnable request) throws InterruptedException {
    Thread.startVirtualThread(task);
    long worst = 0;
    while (!task.isDone()) {
      long start = System.nanoTime();
      request.run();
      worst = Math.max(worst, System.nanoTime() - start);
      Thread.sleep(20);
    }
    return worst / 1e9;
  }

  private Result measure(ScaleStep step) throws IOException, InterruptedException {
    double nodeCpu = nodeCpu();
    double cliCpu = childCpu();
    long start = System.nanoTime();
    String failure = "";
    try {
      if (step.has("flood"))
        flood(step.pageRequests());
      else if (step.isPage())
        requests.loadPage(step.pageRequests());
      else
        runShell(step);
    } catch (BenchException | IOException e) {
      failure = String.valueOf(e.getMessage());
    }
    return new Result((System.nanoTime() - start) / 1e9, nodeCpu() - nodeCpu, childCpu() - cliCpu, 0, 0, failure);
  }

  private void runShell(ScaleStep step) throws BenchException, IOException, InterruptedException {
    Path output = cluster.directory().resolve("step.log");
    ProcessBuilder shell = TimedCommand.connected(cluster).directory(cluster.directory().toFile())
        .command("bash", "-c", "exec < /dev/null; spike() { \"$0\" \"$@\"; }; " + step.action(), launcher.toString());
    shell.environment().putAll(variables);
    int status = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
    if (!step.accepts(status)) {
      String text = Files.readString(output).strip();
      throw new BenchException("exit code " + status + ": " + text.substring(Math.max(0, text.length() - 500)));
    }
  }

  /** The node may refuse some of these requests with 503. */
  private void flood(List<String> each) throws BenchException, InterruptedException {
    String[] words = each.getFirst().split(" ", 2);
    Callable<String> client = () -> {
      try (TokenConnection connection = requests.connect()) {
        int status = connection.send("POST", words[0], words[1], "X-Vault-Token: " + requests.rootToken()).status();
        if (status != 200 && status != 503)
          throw new IOException(words[0] + " got " + status);
        return "";
      }
    };
    Tasks.runConcurrently(Collections.nCopies(FLOOD_CLIENTS, client));
  }

  private double nodeCpu() {
    return cluster.processes().mapToLong(process -> ResourceUsage.cpuTime(process).toMillis()).sum() / 1e3;
  }

  /** Of the children that have ended: the fields cutime and cstime. */
  private static double childCpu() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS_PER_SECOND;
  }
}
