package io.spike.chaos.cluster;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Polls the nodes' health ports, and records each change of leader. Thread-safe. */
public final class Monitor {

  private static final Duration INTERVAL = Duration.ofMillis(300);
  private static final Call HEALTH = Call.get("/health").withTimeout(Duration.ofMillis(500));
  private static final int LEADER_STATUS = 200;
  private static final int FOLLOWER_STATUS = 429;

  private final Cluster cluster;
  private final Recorder recorder;
  private final Client client;
  /** The nodes that claim to lead, the newest claim last. */
  private final List<Server> leaders = new CopyOnWriteArrayList<>();
  private final Thread poller;

  public Monitor(Cluster cluster, Recorder recorder) {
    this.cluster = cluster;
    this.recorder = recorder;
    client = cluster.identities().clientWithoutCertificate();
    poller = Thread.ofPlatform().daemon().name("monitor").start(this::poll);
  }

  private void poll() {
    Server lastElected = null;
    try {
      while (true) {
        leaders.retainAll(cluster.nodes());
        for (Server node : cluster.nodes()) {
          int status = status(node);
          if (status == 0 && node.isRunning()) {
            // A partitioned leader that missed one poll would otherwise count as elected again.
            continue;
          }
          if (status != LEADER_STATUS) {
            leaders.remove(node);
          } else if (!leaders.contains(node)) {
            leaders.add(node);
            if (!node.equals(lastElected)) {
              recorder.add(new Event.Elected(recorder.elapsedNanos(), node.name()));
            }
            lastElected = node;
          }
        }
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException _) {
      // Stopped.
    }
  }

  private int status(Server node) throws InterruptedException {
    return client.send(node.healthUri(), HEALTH).status();
  }

  /** Whether the node's health port is open, as it is from early in its start. */
  public boolean isResponding(Server node) throws InterruptedException {
    return status(node) != 0;
  }

  public boolean isServing(Server node) throws InterruptedException {
    int status = status(node);
    return status == LEADER_STATUS || status == FOLLOWER_STATUS;
  }

  public boolean isReady(Server server) throws InterruptedException {
    return client.send(server.healthUri(), Call.get("/ready")).isOk();
  }

  /** The node's wall clock, rounded down to seconds. */
  public Instant clock(Server node) throws IOException, InterruptedException {
    Response response = client.send(node.healthUri(), Call.get("/health"));
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(
        response.header("Date").orElseThrow(() -> new IOException(node + " sent no date: " + response.error())),
        Instant::from);
  }

  /** Waits for a leader. During a partition, this is the one that was elected last. */
  public Server leader() throws IOException, InterruptedException {
    List<Server> claims = new ArrayList<>();
    Await.until("there is a leader", () -> claims.addAll(leaders));
    return claims.getLast();
  }

  /** The value of a metric without labels, or -1 if the node does not report it. */
  public double metric(Server node, String name) throws InterruptedException {
    Response metrics = client.send(node.healthUri(), Call.get("/metrics"));
    return metrics.text().lines().filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length()))).findFirst().orElse(-1);
  }

  public void stop() throws InterruptedException {
    poller.interrupt();
    poller.join();
  }
}
