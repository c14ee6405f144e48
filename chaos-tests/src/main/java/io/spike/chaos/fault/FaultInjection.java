package io.spike.chaos.fault;

import io.spike.chaos.check.HealthChecker;
import io.spike.chaos.check.ProgressChecker;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;

/** One injection of a fault: its random choices and duration, and what the history records about it. */
final class FaultInjection {

  /** Together with a fault's own duration, long enough to expose a node that stays ready. */
  static final Duration HEALTH_CHECK_TIME = HealthChecker.MAX_FALSE_READINESS.plusSeconds(3);

  private final Environment environment;
  private final Duration duration;
  private final Random random;
  private final List<String> details = new ArrayList<>();
  private final CountDownLatch inForce = new CountDownLatch(1);
  private boolean outage;

  /** @param overlapped whether another fault is in force at the same time, which counts as an outage */
  FaultInjection(Environment environment, Duration duration, long seed, boolean overlapped) {
    this.environment = environment;
    this.duration = duration;
    random = new Random(seed);
    outage = overlapped;
  }

  void run(Fault fault) throws IOException, InterruptedException {
    long start = now();
    try {
      fault.inject(this);
    } catch (IOException e) {
      throw new IOException(fault + ": " + e.getMessage(), e);
    } finally {
      markInForce();
      environment.recorder().add(new Event.FaultWindow(start, now(), fault.toString(), List.copyOf(details), outage));
    }
  }

  Environment environment() {
    return environment;
  }

  Cluster cluster() {
    return environment.cluster();
  }

  Operator operator() {
    return environment.operator();
  }

  Random random() {
    return random;
  }

  Duration duration() {
    return duration;
  }

  long now() {
    return environment.recorder().elapsedNanos();
  }

  Server leader() throws IOException, InterruptedException {
    return recordTarget(environment.monitor().leader());
  }

  Server follower() throws IOException, InterruptedException {
    return pickTarget(cluster().nodesOtherThan(environment.monitor().leader()));
  }

  Server leaderOrFollower() throws IOException, InterruptedException {
    return random.nextBoolean() ? leader() : follower();
  }

  Server pickTarget(List<Server> servers) {
    return recordTarget(servers.get(random.nextInt(servers.size())));
  }

  private Server recordTarget(Server server) {
    addDetail(server.name());
    return server;
  }

  void addDetail(String detail) {
    details.add(detail);
  }

  /** Declares that the cluster cannot be expected to serve during this fault. */
  void markAsOutage() {
    outage = true;
  }

  /** Declares that the audit records which {@code node} wrote during the last {@code period} may be lost. */
  void allowAuditRecordLoss(Server node, Duration period) {
    allowAuditRecordLoss(node, period, period);
  }

  void allowAuditRecordLoss(Server node, Duration period, Duration periodOfRepeats) {
    environment.recorder()
        .add(new Event.JournalLoss(now() - period.toNanos(), now() - periodOfRepeats.toNanos(), now(), node.name()));
  }

  void markInForce() {
    inForce.countDown();
  }

  /** Waits until the fault is set up, or has ended. */
  void awaitInForce() throws InterruptedException {
    inForce.await();
  }

  /** Keeps the fault in force. Unless it is an outage, also waits for a write, so that healing cannot hide a stall. */
  void holdFault() throws IOException, InterruptedException {
    markInForce();
    Thread.sleep(duration);
    long end = now();
    if (!outage) {
      Await.within(ProgressChecker.MAX_WRITE_STALL, () -> environment.recorder().hasProgressSince(end));
    }
  }

  void holdFaultForHealthCheck() throws IOException, InterruptedException {
    markInForce();
    Thread.sleep(HEALTH_CHECK_TIME);
    holdFault();
  }

  void awaitServing(Server node) throws IOException, InterruptedException {
    Await.until(node + " is serving", () -> environment.monitor().isServing(node));
  }

  /** A fault that did not happen would make the run pass without testing anything. */
  static void requireEffect(boolean effective, String problem) throws IOException {
    if (!effective) {
      throw new IOException("the fault had no effect: " + problem);
    }
  }
}
