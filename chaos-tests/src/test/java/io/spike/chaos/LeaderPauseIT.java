package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretValues;
import io.spike.chaos.load.PutLoad;
import io.spike.client.SpikeException;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A leader is paused with SIGSTOP, replaced, and resumed. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class LeaderPauseIT {

  private static final Duration RECOVERY = Duration.ofSeconds(30);
  private static final int WRITES_WHILE_PAUSED = 100;
  private static final int WRITERS = 8;
  private static final Duration READ_AFTER_RESUME = Duration.ofSeconds(2);

  @TempDir
  private Path directory = Path.of("");

  @Test
  void resumedLeaderCausesNoDuplicateWriteOrStaleRead(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      PutLoad load = PutLoad.start(client.spike(), "chaos/pause/", 8, Duration.ofMillis(20));
      try (load) {
        for (int i = 0; i < Scale.PAUSES; i++) {
          pauseLeader(cluster, client, load, "v" + i);
        }
      }
      assertThat(load.failures()).isEmpty();
      load.verify();
      Evidence.report(
          "leader paused and resumed %d times under load: %d puts acknowledged, each stored once, no stale read",
          Scale.PAUSES, load.count());
    }
  }

  /** After the twenty-minute request window, only their expiry keeps old proposals from being applied. */
  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.pause-seconds", matches = "[1-9].*")
  void inFlightWritesAreNotAppliedAfterPauseBeyondDeduplicationWindow() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"));
        ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      String leader = Objects.requireNonNull(client.spike().cluster().leader());
      AtomicBoolean asleep = new AtomicBoolean();
      AtomicInteger sent = new AtomicInteger();
      try (ProcessCluster.Client singleNode = cluster.client(leader);
          ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < WRITERS; i++) {
          writers.execute(() -> {
            while (!asleep.get()) {
              putOnce(singleNode, "chaos/asleep/" + sent.incrementAndGet());
            }
          });
        }
        await().atMost(RECOVERY).until(() -> sent.get() > WRITES_WHILE_PAUSED);
        cluster.signal(leader, "STOP");
        asleep.set(true);
      }
      PutLoad load = PutLoad.start(client.spike(), "chaos/meanwhile/", 1, Duration.ofSeconds(1));
      Thread.sleep(Duration.ofSeconds(Scale.PAUSE_SECONDS));
      Instant woken = Instant.now();
      cluster.signal(leader, "CONT");
      Thread.sleep(RECOVERY);
      load.close();
      load.verify();
      HealthChecks.awaitHealthy(client.spike());
      int applied = 0;
      for (int i = 1; i <= sent.get(); i++) {
        Optional<SecretMetadataAnswer> found = metadata(client, "chaos/asleep/" + i);
        assertThat(found.stream().flatMap(response -> response.versions().values().stream()))
            .as("versions of put %d", i).hasSizeLessThan(2).allMatch(version -> version.createdTime().isBefore(woken));
        applied += found.isPresent() ? 1 : 0;
      }
      Evidence.report(
          "leader paused for %d s with puts in flight: %d of %d were applied before it resumed, none afterwards",
          Scale.PAUSE_SECONDS, applied, sent.get());
    }
  }

  private static void putOnce(ProcessCluster.Client singleNode, String path) {
    try (SecretValues values = SecretValues.of(Map.of("value", "v"))) {
      singleNode.spike().put(path, values);
    } catch (SpikeException _) {
      // The test checks the outcome at the end.
    }
  }

  private static Optional<SecretMetadataAnswer> metadata(ProcessCluster.Client client, String path) {
    try {
      return Optional.of(client.spike().metadata(path, 0));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static void pauseLeader(ProcessCluster cluster, ProcessCluster.Client client, PutLoad load, String value)
      throws Exception {
    HealthChecks.awaitHealthy(client.spike());
    String leader = Objects.requireNonNull(client.spike().cluster().leader());
    try (ProcessCluster.Client singleNode = cluster.client(leader)) {
      cluster.signal(leader, "STOP");
      long before = load.count();
      await().atMost(RECOVERY).until(() -> load.count() > before + WRITES_WHILE_PAUSED);
      try (SecretValues values = SecretValues.of(Map.of("value", value))) {
        client.spike().put("chaos/paused", values);
      }
      cluster.signal(leader, "CONT");
      // Right after it resumes, it must return the new value or an error.
      long end = System.nanoTime() + READ_AFTER_RESUME.toNanos();
      do {
        assertThat(read(singleNode)).isIn(value, "unavailable");
      } while (System.nanoTime() < end);
    }
  }

  private static String read(ProcessCluster.Client singleNode) {
    try (SecretValues found = singleNode.spike().get("chaos/paused")) {
      return found == null ? "absent" : String.valueOf(found.text("value"));
    } catch (SpikeException _) {
      return "unavailable";
    }
  }
}
