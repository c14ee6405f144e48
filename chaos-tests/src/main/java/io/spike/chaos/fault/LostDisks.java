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

  private final FaultInjection injection;
  private final Cluster cluster;
  private final List<Server> wipedNodes;
  private final List<Server> survivors;

  private LostDisks(FaultInjection injection) {
    this.injection = injection;
    cluster = injection.cluster();
    List<Server> nodes = shuffled(cluster.nodes());
    int count = 1 + injection.random().nextInt(nodes.size());
    wipedNodes = nodes.subList(0, count);
    survivors = nodes.subList(count, nodes.size());
  }

  static void inject(FaultInjection injection) throws IOException, InterruptedException {
    Await.until("the clients have written something that could be lost",
        () -> DurabilityChecker.acknowledgedWrites(injection.environment().recorder().history()) >= MIN_WRITES);
    injection.markAsOutage();
    LostDisks fault = new LostDisks(injection);
    injection.addDetail("lost " + fault.wipedNodes);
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
    try (var _ = Restores.quiesce(injection)) {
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
      record(new Event.WrongStatus(injection.now(), survivor.name(), "does not report the lost quorum"));
    }
    Parallel.forEach(cluster.nodes(), Server::kill);

    Path latestExport = null;
    long latestSequence = 0;
    for (Map.Entry<Server, Long> copy : lastSequenceBySurvivor.entrySet()) {
      Path file = Cluster.DIRECTORY.resolve(copy.getKey() + "-" + injection.now() + ".backup");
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
    Restores.restore(injection, latestExport, "--unsigned");
  }

  private void loseAll() throws IOException, InterruptedException {
    Path backup;
    try (var _ = Restores.quiesce(injection)) {
      backup = Restores.backUp(injection);
      killAndErase();
    }
    startInRandomOrder();
    Parallel.forEach(cluster.nodes(), Server::kill);
    Restores.restore(injection, backup);
  }

  private void killAndErase() throws IOException, InterruptedException {
    Parallel.forEach(cluster.nodes(), node -> {
      node.kill();
      if (wipedNodes.contains(node)) {
        // The fault comes right after the start, when a cluster can lack a leader for longer than records usually wait.
        injection.allowAuditRecordLoss(node, Duration.ofNanos(injection.now()));
        Shell.run("rm", "-r", node.disk().data());
      }
    });
  }

  /** Favors the worst case: the empty nodes start first, and raise their term by restarting. */
  private void startInRandomOrder() throws IOException, InterruptedException {
    List<Server> order = shuffled(cluster.nodes());
    if (injection.random().nextBoolean()) {
      order.sort(Comparator.comparing(survivors::contains));
    }
    for (int started = 1; started <= order.size(); started++) {
      start(List.of(order.get(started - 1)));
      if (started > 1 && started < order.size() && injection.random().nextBoolean()) {
        List<Server> running = order.subList(0, started);
        Parallel.forEach(running, Server::kill);
        start(running);
      }
    }
  }

  private void start(List<Server> nodes) throws IOException, InterruptedException {
    injection.addDetail("start " + nodes);
    cluster.start(nodes);
    Parallel.forEach(nodes, node -> {
      Await.until(node + " is listening",
          () -> injection.environment().monitor().isResponding(node) || !node.isRunning());
      Await.within(STARTUP_WAIT, () -> !status(node).isEmpty());
    });
    Thread.sleep(injection.random().nextInt(MAX_GAP_MILLIS));
    Parallel.forEach(cluster.nodes().stream().filter(Server::isRunning).toList(), node -> {
      if (status(node).contains("run 'spike bootstrap'")) {
        record(new Event.WrongStatus(injection.now(), node.name(), "advises bootstrap"));
      }
    });
  }

  /** The last sequence number that the node's files hold; 0 if they hold no cluster. */
  private long export(Server node, Path file) throws IOException, InterruptedException {
    try {
      Shell.run(injection.environment().launcher(), "operator", "raft", "export", "--data-dir", node.disk().data(),
          file);
    } catch (IOException e) {
      injection.addDetail(String.valueOf(e.getMessage()));
      return 0;
    }
    return Restores.backupPosition(injection, file).sequence();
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
    injection.environment().recorder().add(event);
  }

  private List<Server> shuffled(List<Server> nodes) {
    List<Server> copy = new ArrayList<>(nodes);
    Collections.shuffle(copy, injection.random());
    return copy;
  }
}
