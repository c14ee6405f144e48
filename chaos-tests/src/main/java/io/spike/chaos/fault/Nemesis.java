package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Injects the faults of a schedule, and waits for the cluster to recover after each. */
public final class Nemesis {

  /** The second of two overlapping faults starts around the election that the first causes. */
  private static final Duration STAGGER = Duration.ofMillis(2500);
  private static final Duration SLOW = Duration.ofSeconds(35);

  private final Environment environment;

  public Nemesis(Environment environment) {
    this.environment = environment;
  }

  public void run(Schedule schedule) throws IOException, InterruptedException {
    for (Schedule.Entry entry : schedule.entries()) {
      Thread.sleep(entry.pause());
      List<Fault> faults = entry.faults();
      Parallel.forEach(faults, fault -> {
        int order = faults.indexOf(fault);
        Thread.sleep(STAGGER.multipliedBy(order));
        new Step(environment, entry.duration(), entry.seed() + order, faults.size() > 1).run(fault);
      });
      awaitRecovery();
    }
  }

  public void awaitRecovery() throws IOException, InterruptedException {
    long start = environment.recorder().now();
    List<String> problems = new ArrayList<>();
    Await.Condition healthy = () -> {
      environment.cluster().restartExited();
      problems.clear();
      return !problems.addAll(environment.operator().problems());
    };
    boolean recovered = Await.within(SLOW, healthy);
    if (!recovered) {
      // The JVM writes a thread dump to its log.
      Parallel.forEach(environment.cluster().nodes().stream().filter(Server::isRunning).toList(),
          node -> node.signal("QUIT"));
      recovered = Await.within(Await.LIMIT.minus(SLOW), healthy);
    }
    environment.recorder().add(new Event.Recovery(start, environment.recorder().now(), String.join("; ", problems)));
    environment.cluster().nodes().forEach(node -> node.setMayExit(false));
    if (!recovered) {
      throw new IOException("the cluster did not recover within " + Await.LIMIT.toSeconds() + " s");
    }
  }
}
