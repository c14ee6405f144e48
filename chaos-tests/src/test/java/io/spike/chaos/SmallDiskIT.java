package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Reason;
import io.spike.api.SecretUse;
import io.spike.api.SecretValues;
import io.spike.api.text.ByteSize;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Disk;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes on small file systems, which writes or the audit records of reads would fill. */
@Tag("nightly")
class SmallDiskIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final long DISK_BYTES = 128L << 20;
  private static final long RESERVE_BYTES = DISK_BYTES / 4;
  private static final long FREE_IN_RESERVE_BYTES = RESERVE_BYTES - (4 << 20);
  /** Other files, which shorten the test. */
  private static final int BALLAST_BYTES = 56 << 20;
  /** Their records exceed the size limit many times. */
  private static final int READS = 60_000;
  private static final int READERS = 16;
  private static final int WRITERS = 4;
  private static final String NOISY_PATH = "tenants/noisy/big";
  private static final List<String> NODES = List.of("nexus-1", "nexus-2", "nexus-3");
  /** Long, so that fewer reads fill a disk. */
  private static final String PATH = "tenants/acme/" + "long-name/".repeat(45) + "db";
  private static final String LIMIT = "SPIKE_NEXUS_AUDIT_SIZE_LIMIT=256KiB";
  private static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";

  @TempDir
  private Path directory = Path.of("");
  private final List<Disk> disks = new ArrayList<>();
  private final AtomicInteger reads = new AtomicInteger();

  @AfterEach
  void unmount() throws Exception {
    for (Disk disk : disks) {
      disk.close();
    }
  }

  /** Restarts with the limit's variable in any case, as after an upgrade of the chart. */
  private ProcessCluster start(String... bootstrapOptions) throws Exception {
    Optional<String> error = Disk.mountError(directory);
    Prerequisites.require(error.isEmpty(), "mounting (" + error.orElse("") + ")");
    Path home = directory.resolve("cluster");
    try (ProcessCluster cluster = ProcessCluster.start(home, bootstrapOptions);
        ProcessCluster.Client client = cluster.client();
        SecretValues values = SecretValues.of(Map.of("v", "x"))) {
      client.spike().put(PATH, values);
      client.spike().audit().recording("acme", "full");
    }
    for (String node : NODES) {
      disks.add(Disk.mountAt(home.resolve(node)));
      disks.getLast().resize(DISK_BYTES);
      Files.write(home.resolve(node).resolve("ballast"), new byte[BALLAST_BYTES]);
    }
    // The Raft log is scaled down with the disk.
    return ProcessCluster.start(home, "--set", LIMIT, "--set", "SPIKE_NEXUS_RAFT_SEGMENT_BYTES=1048576", "--set",
        "SPIKE_NEXUS_RAFT_KEPT_ENTRIES=20", "--set", "SPIKE_NEXUS_ERASURE_INTERVAL=5s");
  }

  @Test
  void clusterAtItsLimitKeepsServing() throws Exception {
    try (ProcessCluster cluster = start("--set", LIMIT); ProcessCluster.Client client = cluster.client()) {
      Map<String, Long> processes = cluster.processes();
      assertThat(readUntilRefused(client.spike(), READS)).isEmpty();
      assertThat(client.spike().audit().storage().trimmedUntil()).isNotNull();
      assertAllReadsCounted(client.spike());
      assertThat(cluster.processes()).isEqualTo(processes);
      for (String node : NODES) {
        assertThat(cluster.log(node)).doesNotContain("reads and writes are refused");
      }
      Evidence.report("%d reads with a limit on %s of disk: none refused; free: %s", reads.get(),
          ByteSize.format(DISK_BYTES - BALLAST_BYTES), freeSpace(cluster));
    }
  }

  @Test
  void endlessWriterStopsNoOtherTenant() throws Exception {
    try (ProcessCluster cluster = start("--set", LIMIT); ProcessCluster.Client client = cluster.client()) {
      SpikeClient spike = client.spike();
      Map<String, Long> processes = cluster.processes();
      for (String node : NODES) {
        Files.delete(cluster.directory().resolve(node).resolve("ballast"));
      }
      AtomicInteger refusals = new AtomicInteger();
      AtomicBoolean isDone = new AtomicBoolean();
      try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < WRITERS; i++) {
          writers.execute(() -> writeUntilDone(spike, refusals, isDone));
        }
        try {
          while (refusals.get() < WRITERS && reads.get() < READS) {
            assertThat(readUntilRefused(spike, reads.get() + 4)).isEmpty();
          }
          assertThat(readUntilRefused(spike, reads.get() + 2000)).isEmpty();
          assertThat(cluster.spikeAs(SUPERUSER, "secret", "put", "tenants/acme/new", "v=x").status()).isZero();
        } finally {
          isDone.set(true);
        }
      }
      assertThat(refusals).hasPositiveValue();
      assertAllReadsCounted(spike);
      Evidence.report("%d reads, none refused, beside %d refused writes; free: %s", reads.get(), refusals.get(),
          freeSpace(cluster));

      // Erasing one value rewrites the files of all the others.
      spike.destroy(NOISY_PATH, List.of(1L));
      assertThat(readUntilRefused(spike, reads.get() + 2000)).isEmpty();
      long newest = spike.readMetadata(NOISY_PATH).currentVersion();
      spike.destroy(NOISY_PATH, LongStream.rangeClosed(2, newest).boxed().toList());
      await().atMost(TIMEOUT).until(() -> {
        assertThat(readUntilRefused(spike, reads.get() + 20)).isEmpty();
        return NODES.stream().allMatch(node -> freeBytes(cluster, node) > DISK_BYTES * 2 / 3);
      });
      assertThat(cluster.spikeAs(SUPERUSER, "secret", "put", NOISY_PATH, "v=x").status()).isZero();
      assertThat(cluster.processes()).isEqualTo(processes);
    }
  }

  private static void writeUntilDone(SpikeClient spike, AtomicInteger refusals, AtomicBoolean isDone) {
    while (!isDone.get()) {
      try (SecretValues values = SecretValues.of(Map.of("v", "x".repeat(100_000)))) {
        spike.put(NOISY_PATH, values);
      } catch (SpikeException e) {
        if (e.reason() == Reason.DISK_FULL) {
          refusals.incrementAndGet();
        }
      }
    }
  }

  @Test
  void clusterInReserveRecoversBySettingLimit() throws Exception {
    try (ProcessCluster cluster = start("--set", "SPIKE_NEXUS_AUDIT_SIZE_LIMIT=0");
        ProcessCluster.Client client = cluster.client()) {
      SpikeClient spike = client.spike();
      var _ = readUntilRefused(spike, READS);
      // The space that the records take depends on how well compaction keeps up, so other files take the rest.
      await().atMost(TIMEOUT).during(Duration.ofSeconds(20)).until(() -> !fillIntoReserve(cluster));
      SpikeException refusal = readUntilRefused(spike, reads.get() + READERS).orElseThrow();
      assertThat(refusal.reason()).as(refusal.getMessage()).isEqualTo(Reason.DISK_FULL);
      Evidence.report("in the reserve after %d reads without a limit; free: %s", reads.get(), freeSpace(cluster));
      assertThat(cluster.spikeAs(SUPERUSER, "secret", "get", PATH).err())
          .contains("spike audit storage set --size-limit");
      var status = cluster.spikeAs(SUPERUSER, "status");
      assertThat(status.out()).contains("OUTAGE    disk-full", "spike audit storage set --size-limit");
      assertThat(status.status()).isEqualTo(6);
      assertThat(spike.audit().storage().sizeLimit()).isZero();
      cluster.kill("nexus-2");
      cluster.start("nexus-2");
      Map<String, Long> processes = cluster.processes();

      long start = System.nanoTime();
      // Fully compacted, the records take little more than the space that is missing, so nearly all of them must go.
      Spike.Result set = cluster.spikeAs(SUPERUSER, "audit", "storage", "set", "--size-limit", "256KiB", "--yes");
      assertThat(set.status()).as(set.err()).isZero();
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(NODES).as("free: %s", freeSpace(cluster))
          .allMatch(node -> freeBytes(cluster, node) > RESERVE_BYTES));
      // Compaction alone can free that much.
      await().atMost(TIMEOUT).until(() -> spike.audit().storage().trimmedUntil() != null);
      Evidence.report("%d s after setting a limit, free: %s", Duration.ofNanos(System.nanoTime() - start).toSeconds(),
          freeSpace(cluster));
      assertThat(readUntilRefused(spike, reads.get() + 3000)).isEmpty();
      assertAllReadsCounted(spike);
      assertThat(cluster.processes()).isEqualTo(processes);
    }
  }

  /** Returns whether any disk had space to fill. */
  private static boolean fillIntoReserve(ProcessCluster cluster) throws IOException {
    boolean hasFilled = false;
    for (String node : NODES) {
      long surplus = freeBytes(cluster, node) - FREE_IN_RESERVE_BYTES;
      if (surplus > 1 << 20) {
        Files.write(cluster.directory().resolve(node).resolve("ballast"), new byte[Math.toIntExact(surplus)],
            StandardOpenOption.APPEND);
        hasFilled = true;
      }
    }
    return hasFilled;
  }

  private Optional<SpikeException> readUntilRefused(SpikeClient spike, int total) {
    AtomicReference<@Nullable SpikeException> refusal = new AtomicReference<>();
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < READERS; i++) {
        readers.execute(() -> {
          while (refusal.get() == null && reads.get() < total) {
            try (var _ = spike.get(PATH)) {
              reads.incrementAndGet();
            } catch (SpikeException e) {
              refusal.set(e);
            }
          }
        });
      }
    }
    return Optional.ofNullable(refusal.get());
  }

  /** A retried read may count twice. */
  private void assertAllReadsCounted(SpikeClient spike) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(
        spike.audit().usesOf(PATH, null, null).stream().filter(SecretUse::read).mapToLong(SecretUse::count).sum())
        .isBetween((long) reads.get(), reads.get() + 10L * READERS));
  }

  private static long freeBytes(ProcessCluster cluster, String node) {
    return cluster.directory().resolve(node).toFile().getUsableSpace();
  }

  private static List<String> freeSpace(ProcessCluster cluster) {
    return NODES.stream().map(node -> ByteSize.format(freeBytes(cluster, node))).toList();
  }
}
