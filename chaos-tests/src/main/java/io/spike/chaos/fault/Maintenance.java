package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Monitor;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Routine operations that run under load like faults: key rotations, replacing a member, and a snapshot install. */
final class Maintenance {

  private static final int CONFLICT = 409;

  private Maintenance() {}

  static void rotateRootKey(FaultInjection injection) throws IOException, InterruptedException {
    Operator operator = injection.operator();
    long before = operator.status().path("rootKey").path("epoch").asLong();
    operator.sendOrThrow(Call.post("/v1/operator/rotate", Map.of("key", "root")));
    Await.until("the root key rotation has completed", () -> {
      JsonNode key = operator.status().path("rootKey");
      if (key.path("recovery").asLong() < key.path("epoch").asLong()) {
        operator.exportShards();
      }
      return key.path("epoch").asLong() > before && !key.hasNonNull("rotation");
    });
  }

  /** Re-encryption continues in the background, and so overlaps the next fault. */
  static void rotateTenantKeys(FaultInjection injection) throws IOException, InterruptedException {
    for (AuditModeTenant modeTenant : AuditModeTenant.values()) {
      injection.operator()
          .sendOrThrow(Call.post("/v1/operator/rotate", Map.of("key", "tenant", "tenant", modeTenant.tenant())));
    }
  }

  static void replaceMember(FaultInjection injection) throws IOException, InterruptedException {
    Server old = injection.leaderOrFollower();
    Server added = injection.cluster().addNode();
    injection.addDetail(added.name());
    injection.cluster().start(added);
    changeMembership(injection, "add", added, "voter");
    old.setMayExit(true);
    changeMembership(injection, "remove", old, "");
    Await.until("the removed " + old + " has exited", () -> !old.isRunning());
    injection.cluster().retire(old);
  }

  /** Repeats the change while the leader is not ready for it, until the node has {@code state}; empty for none. */
  private static void changeMembership(FaultInjection injection, String action, Server node, String state)
      throws IOException, InterruptedException {
    Await.until("'members " + action + " " + node + "' has completed", () -> {
      Response members = injection.operator().sendOrThrow(Call.get("/v1/cluster/members"));
      if (state.equals(members.json().path("members").valueStream()
          .filter(member -> member.path("name").asString().equals(node.name()))
          .map(member -> member.path("state").asString()).findFirst().orElse(""))) {
        return true;
      }
      Response response = injection.operator()
          .send(Call.post("/v1/cluster/members?action=" + action, Map.of("node", node.name())));
      if (!response.isOk() && response.status() != CONFLICT) {
        throw new IOException("cannot " + action + " " + node + ": " + response.error());
      }
      return false;
    });
  }

  /** A follower stays down until the leader has purged the entries that it needs. */
  static void installSnapshot(FaultInjection injection) throws IOException, InterruptedException {
    Monitor monitor = injection.environment().monitor();
    Server node = injection.follower();
    node.kill();
    Server peer = injection.cluster().nodesOtherThan(node).getFirst();
    double purgeThresholdIndex = monitor.metric(peer, "spike_raft_applied_index")
        + 4 * injection.cluster().spec().compaction().snapshotEntries();
    Await.until("the Raft log has been purged",
        () -> monitor.metric(peer, "spike_raft_applied_index") > purgeThresholdIndex);
    injection.cluster().start(node);
    Await.until(node + " has installed a snapshot",
        () -> monitor.metric(node, "spike_raft_snapshots_installed_total") > 0);
  }
}
