package io.spike.chaos.run;

import io.spike.api.Position;
import io.spike.chaos.check.RestoredHistory;
import io.spike.chaos.cluster.ArchiveServer;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.GpgHolders;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.fault.Environment;
import io.spike.chaos.fault.Nemesis;
import io.spike.chaos.fault.Schedule;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.http.Call;
import io.spike.chaos.workload.SiteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The steps of the site-lost scenario: faults under load, the loss of all servers, and a restore from the backup target. */
final class SiteLoss {

  private static final long AUDIT_SIZE_LIMIT = 64 * 1024;
  private static final Pattern RESTORED_POSITION = Pattern.compile("restored to position (\\d+\\.\\d+)");
  private static final String RESTORER = "/spike/pilot/role/restore";
  private static final String CHAIN_VERIFIED = "the increments from ";
  private static final String GAP = "continuous backup is waiting for a verified full backup";
  static final String CHAIN_FAILED = "the test restore of the previous chain failed";

  private final Environment environment;
  private final Cluster cluster;
  private final Operator operator;
  private final Recorder recorder;
  private final SiteLoad load;
  private final SiteLossPlan plan;
  private final Random random;

  SiteLoss(Environment environment, SiteLoad load, long seed) {
    this.environment = environment;
    this.load = load;
    cluster = environment.cluster();
    operator = environment.operator();
    recorder = environment.recorder();
    plan = SiteLossPlan.of(seed);
    random = new Random(seed);
  }

  /** Returns a summary of what the restore had to work with. */
  String run(Schedule schedule, Path restoreLog) throws IOException, InterruptedException {
    Nemesis nemesis = new Nemesis(environment);
    if (plan.hasHolders()) {
      new GpgHolders(cluster, operator).register();
    } else {
      operator.exportShards();
    }
    operator.sendOrThrow(Call.post("/v1/audit/storage", Map.of("sizeLimit", AUDIT_SIZE_LIMIT)));
    load.start(random);
    load.awaitSafe();
    String firstBackup = cluster.archive().fullBackups().getFirst();
    long packed = packedUpTo();

    nemesis.run(schedule);
    Await.until("audit records have been compacted", () -> packedUpTo() > packed);
    if (plan.hasLaterBackups()) {
      Await.until("the first backup has been pruned", () -> !cluster.archive().fullBackups().contains(firstBackup));
      Await.until("a node has verified a chain", () -> !cluster.searchLogs(CHAIN_VERIFIED).isEmpty());
    }
    if (plan.hasHolders()) {
      awaitScheduledRotation();
    } else if (!plan.hasLaterBackups()) {
      load.awaitSafe();
      operator.sendOrThrow(Call.post("/v1/operator/rotate", Map.of("key", "root")));
      Await.until("the new recovery shards are exported", () -> {
        operator.exportShards();
        return operator.status().path("rootKey").path("recovery").asLong() > 1;
      });
    }
    load.awaitSafe();
    loseSite();

    String summary = "%s, target %s at the loss, %s, %d chains verified, %s".formatted(
        plan.hasHolders() ? "holders' shards" : "plain shards",
        plan.finalOutage().map(Options::toKebabCase).orElse("healthy"),
        cluster.archive().fullBackups().equals(List.of(firstBackup))
            ? "only the first full backup"
            : "later full backups",
        cluster.searchLogs(CHAIN_VERIFIED).size(),
        cluster.searchLogs(GAP).isEmpty() ? "no gap" : "a gap forced a full backup");
    restore(restoreLog);
    load.recordRestoredState();
    nemesis.awaitRecovery();
    return summary + "; " + RestoredHistory.of(recorder.history()).summary();
  }

  private void awaitScheduledRotation() throws IOException, InterruptedException {
    long before = operator.status().path("rootKey").path("epoch").asLong();
    if (!Await.within(plan.rootRotationInterval().orElseThrow().plus(Await.DEFAULT_TIMEOUT), () -> {
      JsonNode key = operator.status().path("rootKey");
      return key.path("epoch").asLong() > before && !key.hasNonNull("rotation");
    })) {
      throw new IOException("no scheduled root key rotation has closed: " + operator.status());
    }
  }

  private long packedUpTo() throws IOException, InterruptedException {
    return operator.sendOrThrow(Call.post("/v1/audit/storage?action=get", Map.of())).json().path("packedUpTo").asLong();
  }

  private void loseSite() throws IOException, InterruptedException {
    // Without its wait for the upload, this key would be lost.
    load.useNewKey(random);
    if (plan.finalOutage().isEmpty()) {
      destroyServers(Long.MAX_VALUE);
      return;
    }
    long healthyUntil = recorder.elapsedNanos();
    long start = plan.finalOutage().get().begin(environment);
    Thread.sleep(random.nextInt(2000, 4000));
    destroyServers(healthyUntil);
    plan.finalOutage().get().end(environment, start);
  }

  private void destroyServers(long healthyUntil) throws IOException, InterruptedException {
    recorder.add(new Event.SiteLost(recorder.elapsedNanos(), healthyUntil));
    cluster.destroySite();
    // The next site's leader must not count as a leader change.
    environment.monitor().stop();
    load.stop();
  }

  private void restore(Path log) throws IOException, InterruptedException {
    cluster.startNewSite();
    Await.until("the empty node leads", () -> operator.status().hasNonNull("leader"));
    List<String> shards = plan.hasHolders() ? new GpgHolders(cluster, operator).decryptShards() : List.of();
    String output = cluster.runCli(RESTORER,
        Shell.toArguments("operator", "backup", "restore", "--yes", "--from",
            ArchiveServer.URL, "--temp-dir", Cluster.DIRECTORY, "--shard",
            plan.hasHolders() ? "-" : operator.writeShards(Cluster.DIRECTORY.resolve("shards"))),
        String.join("\n", shards));
    Files.writeString(log, output);
    Matcher position = RESTORED_POSITION.matcher(output);
    if (!position.find()) {
      throw new IOException("the restore printed no position: " + output);
    }
    recorder.add(new Event.Restored(recorder.elapsedNanos(), Position.parse(position.group(1)).sequence()));
    if (plan.hasHolders()) {
      operator.unsealWithHolderShards(shards);
    } else {
      operator.unsealWithRecoveryShards();
    }
  }
}
