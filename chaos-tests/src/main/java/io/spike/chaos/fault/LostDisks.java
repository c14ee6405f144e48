package io.spike.chaos.fault;

import io.spike.api.Position;
import io.spike.chaos.check.DurabilityChecker;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.history.Event;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A fault in which all nodes stop, some lose their disks, and all start again in a random order. The Keepers, which
 * hold the root key's shards, keep running.
 */
final class LostDisks {

  /** A node that is waiting to rejoin never finishes starting. */
  private static final Duration STARTUP_WAIT = Duration.ofSeconds(6);
  /** Long enough for an election. */
  private static final int MAX_GAP_MILLIS = 3000;
  private static final int MIN_WRITES = 10;
  private static final Duration QUORUM_LOSS_REPORT_TIMEOUT = Duration.ofMinutes(1);

  private final FaultInjection step;
  private final Cluster cluster;
  private final List<Server> wipedNodes;
  private final List<Server> survivors;

  private LostDisks(FaultInjection step) {
    this.step = step;
    cluster = step.cluster();
    List<Server> nodes = shuffled(cluster.nodes());
    int count = 1 + step.random().nextInt(nodes.size());
    wipedNodes = nodes.subList(0, count);
    survivors = nodes.subList(count, nodes.size());
  }

  static void inject(FaultInjection step) throws IOException, InterruptedException {
    Await.until("the clients have written something that could be lost",
        () -> DurabilityChecker.acknowledgedWrites(step.environment().recorder().history()) >= MIN_WRITES);
    step.markAsOutage();
    LostDisks fault = new LostDisks(step);
    step.addDetail("lost " + fault.wipedNodes);
    if (fault.survivors.isEmpty()) {
      fault.loseAll();
    } else if (fault.survivors.size() < fault.wipedNodes.size()) {
      fault.loseMajority();
    } else {
      fault.loseMinority();
    }
  }

  /** The cluster must heal by itself. Writes are in flight, so a survivor may lack some. */
  private void loseMinority() throws IOException, InterruptedException {
    killAndErase();
    startInRandomOrder();
  }

  private void loseMajority() throws IOException, InterruptedException {
    Map<Server, Long> lastSequenceBySurvivor = new HashMap<>();
    try (var _ = Restores.quiesce(step)) {
      for (Server node : survivors) {
        Await.until(node + " has applied everything", () -> {
          Response read = send(node, Operator.LINEARIZABLE_READ);
          if (read.isOk()) {
            lastSequenceBySurvivor.put(node, Position.parse(read.position()).sequence());
          }
          return read.isOk();
        });
      }
      killAndErase();
    }
    startInRandomOrder();
    Server survivor = survivors.getFirst();
    if (!Await.within(QUORUM_LOSS_REPORT_TIMEOUT, () -> status(survivor).contains("no quorum can form"))) {
      record(new Event.WrongStatus(step.now(), survivor.name(), "does not report the lost quorum"));
    }
    Parallel.forEach(cluster.nodes(), Server::kill);

    Path latestExport = null;
    long latestSequence = 0;
    for (Map.Entry<Server, Long> copy : lastSequenceBySurvivor.entrySet()) {
      Path file = Cluster.DIRECTORY.resolve(copy.getKey() + "-" + step.now() + ".backup");
      long exportedSequence = export(copy.getKey(), file);
      record(new Event.Copy(copy.getKey().name(), copy.getValue(), exportedSequence));
      if (exportedSequence > latestSequence) {
        latestExport = file;
        latestSequence = exportedSequence;
      }
    }
    if (latestExport == null) {
      throw new IOException("no survivor could be exported");
    }
    Restores.restore(step, latestExport, "--unsigned");
  }

  private void loseAll() throws IOException, InterruptedException {
    Path backup;
    try (var _ = Restores.quiesce(step)) {
      backup = Restores.backUp(step);
      killAndErase();
    }
    startInRandomOrder();
    Parallel.forEach(cluster.nodes(), Server::kill);
    Restores.restore(step, backup);
  }

  private void killAndErase() throws IOException, InterruptedException {
    Parallel.forEach(cluster.nodes(), node -> {
      node.kill();
      if (wipedNodes.contains(node)) {
        // The fault comes right after the start, when a cluster can lack a leader for longer than records usually wait.
        step.allowAuditRecordLoss(node, Duration.ofNanos(step.now()));
        Shell.run("rm", "-r", node.disk().data());
      }
    });
  }

  /** Favors the worst case: the empty nodes start first, and raise their term by restarting. */
  private void startInRandomOrder() throws IOException, InterruptedException {
    List<Server> order = shuffled(cluster.nodes());
    if (step.random().nextBoolean()) {
      order.sort(Comparator.comparing(survivors::contains));
    }
    for (int started = 1; started <= order.size(); started++) {
      start(List.of(order.get(started - 1)));
      if (started > 1 && started < order.size() && step.random().nextBoolean()) {
        List<Server> running = order.subList(0, started);
        Parallel.forEach(running, Server::kill);
        start(running);
      }
    }
  }

  private void start(List<Server> nodes) throws IOException, InterruptedException {
    step.addDetail("start " + nodes);
    cluster.start(nodes);
    Parallel.forEach(nodes, node -> {
      Await.until(node + " is listening", () -> step.environment().monitor().isResponding(node) || !node.isRunning());
      Await.within(STARTUP_WAIT, () -> !status(node).isEmpty());
    });
    Thread.sleep(step.random().nextInt(MAX_GAP_MILLIS));
    Parallel.forEach(cluster.nodes().stream().filter(Server::isRunning).toList(), node -> {
      if (status(node).contains("run 'spike bootstrap'")) {
        record(new Event.WrongStatus(step.now(), node.name(), "advises bootstrap"));
      }
    });
  }

  /** The last sequence number that the node's files hold; 0 if they hold no cluster. */
  private long export(Server node, Path file) throws IOException, InterruptedException {
    try {
      Shell.run(step.environment().launcher(), "operator", "raft", "recover", "--data-dir", node.disk().data(), file);
    } catch (IOException e) {
      step.addDetail(String.valueOf(e.getMessage()));
      return 0;
    }
    return Restores.backupPosition(step, file).sequence();
  }

  /** Empty if the node does not report one. */
  private String status(Server node) throws InterruptedException {
    Response status = send(node, Call.get("/v1/cluster"));
    return status.isOk() ? status.text() : "";
  }

  private Response send(Server node, Call call) throws InterruptedException {
    return cluster.identities().client(Operator.SUPERUSER).send(node.apiUri(), call);
  }

  private void record(Event event) {
    step.environment().recorder().add(event);
  }

  private List<Server> shuffled(List<Server> nodes) {
    List<Server> copy = new ArrayList<>(nodes);
    Collections.shuffle(copy, step.random());
    return copy;
  }
}
