package io.spike.chaos.run;

import static java.util.stream.Collectors.joining;

import io.spike.chaos.check.AuditChecker;
import io.spike.chaos.check.BatchChecker;
import io.spike.chaos.check.CanaryChecker;
import io.spike.chaos.check.Checker;
import io.spike.chaos.check.ConvergenceChecker;
import io.spike.chaos.check.CoverageChecker;
import io.spike.chaos.check.DurabilityChecker;
import io.spike.chaos.check.ExactlyOnceChecker;
import io.spike.chaos.check.HealthChecker;
import io.spike.chaos.check.JavaClientChecker;
import io.spike.chaos.check.LinearizabilityChecker;
import io.spike.chaos.check.ListChecker;
import io.spike.chaos.check.PorcupineChecker;
import io.spike.chaos.check.ProgressChecker;
import io.spike.chaos.check.RestoredHistory;
import io.spike.chaos.check.RevocationChecker;
import io.spike.chaos.check.StatusChecker;
import io.spike.chaos.check.SurvivingDataChecker;
import io.spike.chaos.check.WatchChecker;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Backend;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Monitor;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.ReadinessProbes;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.fault.Environment;
import io.spike.chaos.fault.Nemesis;
import io.spike.chaos.fault.Schedule;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.report.LatencyPlot;
import io.spike.chaos.report.Totals;
import io.spike.chaos.report.Verdict;
import io.spike.chaos.workload.Load;
import io.spike.chaos.workload.SiteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * One fault test: runs a scenario with one seed on a new cluster, and checks the recorded history. Writes its schedule,
 * history, logs and plot to a directory.
 */
final class Run {

  private final Artifacts artifacts;
  private final Scenario scenario;
  private final long seed;
  private final int rate;
  private final Schedule schedule;
  private final Path directory;
  private final String canary = "canary-" + UUID.randomUUID();
  private final List<String> notes = new ArrayList<>();

  Run(Artifacts artifacts, Scenario scenario, long seed, Options options, Path directory) {
    this.artifacts = artifacts;
    this.scenario = scenario;
    this.seed = seed;
    this.schedule = scenario.schedule(seed, options.rounds());
    this.rate = options.rate();
    this.directory = directory;
  }

  /** @param launcher the build that the servers start with */
  Verdict execute(Backend backend, Path launcher) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("schedule.txt"),
        schedule.entries().stream().map(entry -> entry + "\n").collect(joining()));
    try (Recorder recorder = new Recorder(directory.resolve("history.jsonl"))) {
      Cluster cluster = new Cluster(backend, scenario.clusterSpec(launcher, seed), recorder, directory.resolve("logs"));
      try {
        List<String> errors = runLoadAndFaults(cluster, recorder);
        cluster.kill();
        History history = recorder.history();
        Files.writeString(directory.resolve("latency.svg"),
            LatencyPlot.draw(history, "Latency in the " + scenario + " scenario, seed " + seed));
        Verdict verdict = new Verdict(Totals.of(history), notes, check(cluster, history, errors));
        if (!verdict.failedCheckers().isEmpty()) {
          Shell.run("tar", "-C", Cluster.DIRECTORY, "-czf", directory.resolve("data.tar.gz"), "--exclude=*.img",
              "--exclude=*.sock", "--exclude=ballast.*", "--no-wildcards-match-slash", "--exclude=./*/tmp", ".");
        }
        return verdict;
      } finally {
        cluster.remove();
      }
    }
  }

  /** Returns why the run did not complete, or an empty list. */
  private List<String> runLoadAndFaults(Cluster cluster, Recorder recorder) throws InterruptedException {
    Operator operator = new Operator(cluster);
    Monitor monitor = new Monitor(cluster, recorder);
    Environment environment = new Environment(cluster, monitor, operator, recorder, artifacts.launcher());
    Nemesis nemesis = new Nemesis(environment);
    try {
      cluster.bootstrap();
      nemesis.awaitRecovery();
      if (scenario == Scenario.SITE_LOST) {
        try (SiteLoad load = new SiteLoad(cluster, operator, recorder, canary, rate)) {
          notes.add(new SiteLoss(environment, load, seed).run(schedule, directory.resolve("logs/restore.log")));
        }
      } else {
        operator.exportShards();
        try (var _ = scenario == Scenario.SICK_NODE ? new ReadinessProbes(cluster.nodes(), monitor, recorder) : null) {
          runWorkloads(cluster, operator, recorder, nemesis);
        }
      }
      return List.of();
    } catch (IOException | RuntimeException e) {
      return List.of(e instanceof IOException ? String.valueOf(e.getMessage()) : e + " at " + e.getStackTrace()[0]);
    } finally {
      monitor.stop();
    }
  }

  private void runWorkloads(Cluster cluster, Operator operator, Recorder recorder, Nemesis nemesis)
      throws IOException, InterruptedException {
    try (Load load = new Load(cluster, operator, recorder, canary, rate)) {
      Random random = new Random(seed);
      load.start(random);
      if (scenario == Scenario.SICK_NODE) {
        load.startJavaClient(random);
      } else if (scenario.writesBatches()) {
        load.startBatches(random);
      }
      boolean snapshots = scenario.hasSnapshots(seed);
      if (snapshots) {
        load.startDestroying(random);
      }
      if (snapshots && scenario.waitsForErasure()) {
        Await.until("every node has erased",
            () -> operator.readLog("NodeErased", 1).path("entries").size() >= cluster.nodes().size());
      }
      nemesis.run(schedule);
      if (scenario == Scenario.THROTTLED) {
        recorder.history().eventsOfType(Event.FaultWindow.class).forEach(fault -> notes.addAll(fault.targets()));
      }
      if (!snapshots) {
        load.startDestroying(random);
      }
      // A short schedule at a low rate can end before the slower workloads have completed a cycle.
      Await.within(ProgressChecker.MAX_WRITE_STALL,
          () -> CoverageChecker.missingRequests(recorder.history(), schedule.faultCount()).isEmpty());
      load.stop();
      if (scenario == Scenario.SICK_NODE) {
        cluster.network().awaitAbandonedRequests();
      }
      nemesis.awaitRecovery();
      load.recordFinalState();
    }
  }

  private SequencedMap<String, List<String>> check(Cluster cluster, History history, List<String> errors)
      throws IOException, InterruptedException {
    SequencedMap<String, Checker> checkers = new LinkedHashMap<>();
    checkers.put("completion", _ -> errors);
    checkers.put("progress", new ProgressChecker());
    checkers.put("status-codes", new StatusChecker());
    checkers.put("plaintext", new CanaryChecker(canary, List.of(Cluster.DIRECTORY, directory.resolve("logs"))));
    if (scenario == Scenario.SITE_LOST) {
      checkers.put("test-restores", _ -> cluster.searchLogs(SiteLoss.CHAIN_FAILED));
    } else {
      checkers.put("copies", new SurvivingDataChecker());
      checkers.put("revocation", RevocationChecker.REVOKED);
      checkers.put("destruction", RevocationChecker.DESTROYED);
      checkers.put("lists", new ListChecker());
    }
    if (scenario == Scenario.SICK_NODE) {
      checkers.put("health", new HealthChecker());
      checkers.put("java-client", new JavaClientChecker());
    }
    // The others need the final state.
    if (errors.isEmpty() && scenario == Scenario.SITE_LOST) {
      RestoredHistory restored = RestoredHistory.of(history);
      checkers.put("prefix", _ -> restored.checkPrefix());
      checkers.put("safe-position", _ -> restored.checkSafePositions());
      checkers.put("ciphertexts", _ -> restored.checkCiphertexts());
      checkers.put("coverage", _ -> restored.checkCoverage());
    } else if (errors.isEmpty()) {
      if (scenario.writesBatches()) {
        checkers.put("batches", new BatchChecker());
      }
      checkers.put("linearizability", new LinearizabilityChecker());
      checkers.put("porcupine", new PorcupineChecker(artifacts.porcupine(), directory));
      checkers.put("durability", new DurabilityChecker());
      checkers.put("exactly-once", new ExactlyOnceChecker());
      checkers.put("audit", new AuditChecker());
      checkers.put("watch", new WatchChecker());
      checkers.put("convergence", new ConvergenceChecker());
      checkers.put("coverage", new CoverageChecker(schedule.faultCount(), scenario.minimumLeaderChanges()));
    }
    SequencedMap<String, List<String>> violations = new LinkedHashMap<>();
    for (Map.Entry<String, Checker> checker : checkers.entrySet()) {
      violations.put(checker.getKey(), checker.getValue().check(history));
    }
    return violations;
  }
}
