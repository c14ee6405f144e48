package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.backup.BackupTarget;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import io.spike.testkit.MinioServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures how much disk space a node takes while it creates, uploads and verifies scheduled backups. */
@Tag("nightly")
class BackupDiskUsageIT {

  private static final int BYTES_IN_FLIGHT = 256 << 10;
  /** The temporary store merges some of its files. */
  private static final long COMPACTION_BYTES = 64L << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  @TempDir
  private Path directory = Path.of("");
  private long lowest = Long.MAX_VALUE;
  private long peakGrowth;

  @ParameterizedTest
  @CsvSource({"3400, 65536", "190000, 256"})
  void backupNeedsOneMoreCopyOfTheStore(int secrets, int valueBytes) throws Exception {
    try (MinioServer minio = new MinioServer(directory.resolve("minio"), "backups")) {
      String location = "http://127.0.0.1:" + minio.port() + "/backups/spike";
      Map<String, String> settings = Map.of("SPIKE_NEXUS_BACKUP_TARGET", location, "SPIKE_BACKUP_CONTINUOUS", "true",
          "SPIKE_NEXUS_BACKUP_CREDENTIALS", minio.credentials().toString(), "SPIKE_NEXUS_BACKUP_KEEP", "1");
      BackupTarget target = BackupTarget.at(location, name -> settings.getOrDefault(name, ""));
      Awaitility.await().atMost(TIMEOUT).ignoreExceptions().until(() -> target.list("").isEmpty());
      try (TestCluster cluster = TestCluster.ready(directory.resolve("cluster"), 1, settings)) {
        Awaitility.await().atMost(TIMEOUT).until(() -> !verified(target).isEmpty());
        fill(cluster, secrets, valueBytes);
        // The restart flushes the store, so that its own growth is not measured.
        cluster.stop(0);
        cluster.setVariable("SPIKE_NEXUS_BACKUP_INTERVAL", "5s");
        cluster.restart(0);
        cluster.awaitServing();
        // After a start, the node rewrites store files that its snapshots still hold.
        String first = verified(target).getFirst();
        Awaitility.await().atMost(TIMEOUT).until(() -> !verified(target).contains(first));
        long store = cluster.leaderStore().log().databaseLoad().orElseThrow().bytes();

        sampleUntilPruned(cluster, target);

        System.out.printf("values of %d bytes: store %d MB, peak growth %d MB%n", valueBytes, store / 1_000_000,
            peakGrowth / 1_000_000);
        assertThat(store).isGreaterThan(200_000_000);
        assertThat(peakGrowth).isBetween(store / 2, store + COMPACTION_BYTES);
      }
    }
  }

  private static List<String> verified(BackupTarget target) throws Exception {
    return target.list("").stream().filter(name -> name.endsWith(".proven")).toList();
  }

  /** Bypasses HTTP, which would take most of the time. */
  private static void fill(TestCluster cluster, int secrets, int valueBytes) throws Exception {
    EventStore store = cluster.leaderStore();
    Caller caller = new Caller(TestCluster.SUPERUSER, "superuser", "");
    String value = "{\"v\":\"" + "x".repeat(valueBytes) + "\"}";
    Deque<Future<byte[]>> pending = new ArrayDeque<>();
    for (int i = 1; i <= secrets; i++) {
      Instant deadline = Instant.now().plusSeconds(60);
      Mutation put = Mutation.of("app/" + i, new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
          value.getBytes(UTF_8));
      pending.add(cluster.node(0).raft().submit(store.requestProposals().encrypt(0, caller, "put-" + i,
          TimeUnit.SECONDS.toNanos(deadline.getEpochSecond()), store.state(), List.of(put)), deadline));
      while (pending.size() > (i == secrets ? 0 : BYTES_IN_FLIGHT / valueBytes)) {
        assertThat(Outcome.decode(pending.remove().get())).isInstanceOf(Outcome.Accepted.class);
      }
    }
  }

  /** Deleting the previous backup is the last step. */
  private void sampleUntilPruned(TestCluster cluster, BackupTarget target) throws Exception {
    String previous = verified(target).getLast();
    Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
      long used = allocatedBytes(cluster.data());
      lowest = Math.min(lowest, used);
      peakGrowth = Math.max(peakGrowth, used - lowest);
      return !verified(target).contains(previous);
    });
  }

  /** Includes every other file that this process has open, linked or not. Java cannot see preallocated blocks. */
  private static long allocatedBytes(Path data) throws IOException {
    Process find = new ProcessBuilder("find", "-L", data.toString(), "/proc/" + ProcessHandle.current().pid() + "/fd",
        "-path", "/proc/*/fd/*", "-type", "d", "-prune", "-o", "-type", "f", "-printf", "%D:%i %b\\n")
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader lines = find.inputReader(UTF_8)) {
      return 512 * lines.lines().map(line -> line.split(" ", 2))
          .collect(Collectors.toMap(file -> file[0], file -> Long.parseLong(file[1]), Math::max)).values().stream()
          .mapToLong(Long::longValue).sum();
    }
  }
}
