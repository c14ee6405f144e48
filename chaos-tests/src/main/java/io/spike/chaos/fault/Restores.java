package io.spike.chaos.fault;

import io.spike.api.Position;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.cluster.TrafficGate;
import io.spike.chaos.http.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fault test steps that take a backup and restore it as in docs/operations/backups.md, while the clients keep sending requests.
 */
final class Restores {

  private Restores() {}

  /** The file stays with the cluster's files, so that it is searched for plaintext too. */
  static Path backUp(FaultInjection injection) throws IOException, InterruptedException {
    Position before = Position.parse(injection.operator().sendOrThrow(Operator.LINEARIZABLE_READ).position());
    Path file = Files.write(Cluster.DIRECTORY.resolve(before + ".backup"),
        injection.operator().sendOrThrow(Call.post("/v1/operator/backup/save", Map.of())
            .withHeader("Content-Type", "application/octet-stream")).body());
    Position saved = backupPosition(injection, file);
    if (saved.sequence() < before.sequence()) {
      throw new IOException("the backup ends at " + saved + ", but " + before + " was acknowledged before it started");
    }
    return file;
  }

  static Position backupPosition(FaultInjection injection, Path backup) throws IOException, InterruptedException {
    JsonNode report = JsonMapper.shared()
        .readTree(Shell.run(injection.environment().launcher(), "operator", "backup", "inspect", "-f", "json", backup));
    return Position.parse(report.path("position").asString());
  }

  /** Holds back the clients until their access records are in the log. A copy that is made then lacks nothing that is checked. */
  static TrafficGate.Pause quiesce(FaultInjection injection) throws IOException, InterruptedException {
    TrafficGate.Pause pause = injection.cluster().traffic().pause();
    try {
      Thread.sleep(DiskFaults.MAX_AUDIT_REPLICATION_DELAY);
      // Repeated reads stay in the journals for up to ten minutes, unless a query needs them.
      injection.operator().sendOrThrow(Call.post("/v1/audit/query", Map.of("operation", "secret get", "limit", 1)));
      return pause;
    } catch (IOException | InterruptedException | RuntimeException e) {
      pause.close();
      throw e;
    }
  }

  static void restoreBackup(FaultInjection injection) throws IOException, InterruptedException {
    injection.markAsOutage();
    Path backup;
    try (var _ = quiesce(injection)) {
      backup = backUp(injection);
      Parallel.forEach(injection.cluster().nodes(), Server::kill);
    }
    restore(injection, backup);
  }

  /**
   * Replaces the stopped nodes' data with a backup. The restored cluster keeps the old cluster ID.
   *
   * @param flags for {@code spike operator backup restore}
   */
  static void restore(FaultInjection injection, Path backup, String... flags) throws IOException, InterruptedException {
    Cluster cluster = injection.cluster();
    Parallel.forEach(cluster.keepers(), Server::kill);
    for (Server node : cluster.nodes()) {
      Shell.run("rm", "-rf", node.disk().data());
    }
    cluster.start(cluster.keepers());
    cluster.start(cluster.nodes());
    Await.until("the empty nodes have a leader", () -> injection.operator().status().hasNonNull("leader"));
    cluster.runCli("/spike/pilot/role/restore", Stream.concat(
        Stream.of("operator", "backup", "restore", backup.toString()), Stream.of(flags)).toList());
    injection.operator().unsealWithRecoveryShards();
  }
}
