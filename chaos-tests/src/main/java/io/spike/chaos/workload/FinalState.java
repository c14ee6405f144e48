package io.spike.chaos.workload;

import static java.util.stream.Collectors.joining;

import io.spike.api.Headers;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records every stored version of the test's secrets, and each node's copy, after the run. Reads as a superuser, so
 * that the audit log distinguishes these reads from the workloads'.
 */
final class FinalState {

  private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Operator operator;
  private final Recorder recorder;
  private final SecretCalls secrets;
  private final Client client;
  private final Set<String> keys;

  FinalState(Cluster cluster, Operator operator, Recorder recorder, SecretCalls secrets) {
    this.cluster = cluster;
    this.operator = operator;
    this.recorder = recorder;
    this.secrets = secrets;
    client = cluster.identities().client(Operator.SUPERUSER);
    keys = recorder.history().operationsByKey(Workload.REGISTER).keySet();
  }

  void recordVersions() throws IOException, InterruptedException {
    Parallel.forEach(keys, key -> {
      long currentVersion = operator.send(Call.post("/v1/secrets/details", Map.of("path", key))).json()
          .path("currentVersion")
          .asLong(0);
      for (long version = 1; version <= currentVersion; version++) {
        recorder.add(
            new Event.StoredVersion(key, version, secrets.data(operator.send(SecretCalls.read(key, version)).json())));
      }
    });
  }

  /** A node may find a flipped bit only now, and exit to repair it. The copies are then read again. */
  void recordReplicas() throws IOException, InterruptedException {
    Await.until("the cluster stays healthy while the nodes' copies are read", () -> {
      cluster.restartExited();
      if (!operator.healthProblems().isEmpty()) {
        return false;
      }
      List<Event.Replica> replicas = readReplicas();
      if (!operator.healthProblems().isEmpty()) {
        return false;
      }
      replicas.forEach(recorder::add);
      return true;
    });
  }

  private List<Event.Replica> readReplicas() throws IOException, InterruptedException {
    Map<Server, String> treeHeads = new HashMap<>();
    Await.within(CONVERGENCE_TIMEOUT, () -> {
      for (Server node : cluster.nodes()) {
        Response head = client.send(node.apiUri(), Call.get("/v1/audit/checkpoint"));
        // The origin, size and root hash; the signatures follow. An error never equals another node's.
        treeHeads.put(node,
            head.isOk() ? head.text().lines().limit(3).collect(joining(" ")) : node + ": " + head.error());
      }
      return Set.copyOf(treeHeads.values()).size() == 1;
    });
    List<Event.Replica> replicas = new ArrayList<>();
    for (Map.Entry<Server, String> head : treeHeads.entrySet()) {
      Map<String, Map<String, String>> registers = new TreeMap<>();
      for (String key : keys) {
        Response read = client.send(head.getKey().apiUri(),
            SecretCalls.read(key, 0).withHeader(Headers.CONSISTENCY, "local").withTimeout(CONVERGENCE_TIMEOUT));
        if (read.isOk()) {
          registers.put(key, secrets.data(read.json()));
        }
      }
      replicas.add(new Event.Replica(head.getKey().name(), head.getValue(), registers));
    }
    return replicas;
  }
}
