package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Injects the faults of a schedule, and waits for the cluster to recover after each. */
public final class Nemesis {

  /** The second of two overlapping faults starts around the election that the first causes. */
  private static final Duration OVERLAP_DELAY = Duration.ofMillis(2500);
  private static final Duration THREAD_DUMP_AFTER = Duration.ofSeconds(35);

  private final Environment environment;

  public Nemesis(Environment environment) {
    this.environment = environment;
  }

  public void run(Schedule schedule) throws IOException, InterruptedException {
    for (Schedule.Entry entry : schedule.entries()) {
      Thread.sleep(entry.pause());
      recordReportedOutages();
      List<Fault> faults = entry.faults();
      List<FaultInjection> injections = IntStream.range(0, faults.size())
          .mapToObj(order -> new FaultInjection(environment, entry.duration(), entry.seed() + order, faults.size() > 1))
          .toList();
      Parallel.forEach(faults, fault -> {
        int order = faults.indexOf(fault);
        if (order > 0) {
          // Otherwise, on a busy machine, a kill could remove a network device that the first fault is configuring.
          injections.get(order - 1).awaitInForce();
          Thread.sleep(OVERLAP_DELAY);
        }
        injections.get(order).run(fault);
      });
      awaitRecovery();
    }
  }

  private void recordReportedOutages() throws IOException, InterruptedException {
    long call = environment.recorder().elapsedNanos();
    environment.operator().status().path("problems").valueStream()
        .filter(problem -> problem.path("severity").asString("").equals("outage"))
        .forEach(problem -> environment.recorder().add(
            new Event.ReportedOutage(call, environment.recorder().elapsedNanos(), problem.path("code").asString(""))));
  }

  public void awaitRecovery() throws IOException, InterruptedException {
    long start = environment.recorder().elapsedNanos();
    List<String> problems = new ArrayList<>();
    Await.Condition healthy = () -> {
      environment.cluster().restartExited();
      problems.clear();
      return !problems.addAll(environment.operator().healthProblems());
    };
    boolean recovered = Await.within(THREAD_DUMP_AFTER, healthy);
    if (!recovered) {
      // The JVM writes a thread dump to its log.
      Parallel.forEach(environment.cluster().nodes().stream().filter(Server::isRunning).toList(),
          node -> node.signal("QUIT"));
      recovered = Await.within(Await.DEFAULT_TIMEOUT.minus(THREAD_DUMP_AFTER), healthy);
    }
    environment.recorder()
        .add(new Event.Recovery(start, environment.recorder().elapsedNanos(), String.join("; ", problems)));
    environment.cluster().nodes().forEach(node -> node.setMayExit(false));
    if (!recovered) {
      throw new IOException("the cluster did not recover within " + Await.DEFAULT_TIMEOUT.toSeconds() + " s");
    }
  }
}
