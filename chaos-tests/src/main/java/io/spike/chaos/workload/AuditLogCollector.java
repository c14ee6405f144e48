package io.spike.chaos.workload;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.http.Call;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Copies the cluster's audit records into a fault test's history, so that they can be checked against its requests. */
record AuditLogCollector(Cluster cluster, Operator operator, Recorder recorder) {

  void copyToHistory() throws IOException, InterruptedException {
    Parallel.forEach(cluster.nodes(), this::awaitBufferedRecords);
    String after = "";
    do {
      JsonNode page = query(Map.of("operation", "secret", "after", after));
      for (JsonNode record : page.path("records")) {
        recorder.add(new Event.Audited(record.path("actor").asString(), record.path("operation").asString(),
            record.path("path").asString(), record.path("version").asLong(), record.path("outcome").asString(),
            record.path("request").asString(), record.path("count").asLong()));
      }
      after = page.path("next").asString();
    } while (!after.isEmpty());
  }

  /** A node's buffered records enter the log in order per tenant, so all have arrived once a new read appears there. */
  private void awaitBufferedRecords(Server node) throws IOException, InterruptedException {
    Await.until("the access records of " + node + " are in the log", () -> {
      // A node may find a flipped bit only now, and exit to repair it.
      cluster.restartExited();
      boolean all = true;
      for (AuditModeTenant modeTenant : AuditModeTenant.values()) {
        String marker = modeTenant.pathPrefix() + "markers/" + node;
        cluster.identities().client(Operator.SUPERUSER).send(node.apiUri(), SecretCalls.read(marker, 0));
        all &= !query(Map.of("path", marker, "operation", "secret get")).path("records").isEmpty();
      }
      return all;
    });
  }

  private JsonNode query(Map<String, ?> filter) throws IOException, InterruptedException {
    return operator.sendOrThrow(Call.post("/v1/audit/query", filter)).json();
  }
}
