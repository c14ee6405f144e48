package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditQuery;
import io.spike.api.Reason;
import io.spike.api.SecretValues;
import io.spike.chaos.load.PutLoad;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Disk;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** One node of three whose disk is full or read-only: real ENOSPC and EROFS, on a file system of its own. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
@Tag("faults")
class DiskIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int WRITES_DURING_OUTAGE = 100;
  /** Small, so that a node needs a new file, hence space, soon. */
  private static final String SEGMENT = "SPIKE_NEXUS_RAFT_SEGMENT_BYTES=65536";
  private static final int FAILED = 2;
  private static final int READS = 300;
  /** Shorter than the time until the log accepts records and frees the journal. */
  private static final Duration READ_DEADLINE = Duration.ofMillis(300);

  @TempDir
  private Path directory = Path.of("");

  private final Map<String, Disk> disks = new TreeMap<>();

  private void requireDisks() throws Exception {
    Optional<String> error = Disk.mountError(directory);
    Prerequisites.require(error.isEmpty(), "mounting (" + error.orElse("") + ")");
  }

  @Test
  void fullOrReadOnlyDiskStopsOnlyItsNode() throws Exception {
    requireDisks();
    Path home = directory.resolve("cluster");
    ProcessCluster.start(home, "--set", SEGMENT).close();
    try {
      for (int i = 1; i <= 3; i++) {
        disks.put("nexus-" + i, Disk.mountAt(home.resolve("nexus-" + i)));
      }
      try (ProcessCluster cluster = ProcessCluster.start(home, "--set", SEGMENT);
          ProcessCluster.Client client = cluster.client()) {
        PutLoad load = PutLoad.start(client.spike(), "chaos/disk/", 4, Duration.ofMillis(50));
        try (load) {
          HealthChecks.awaitHealthy(client.spike());
          fill(cluster, client, load, HealthChecks.follower(client.spike()), "follower");
          fill(cluster, client, load, leader(client), "leader");
        }
        assertThat(load.failures()).isEmpty();
        load.verify();
        readOnly(cluster, client, HealthChecks.follower(client.spike()));
      }
    } finally {
      for (Disk disk : disks.values()) {
        disk.close();
      }
    }
  }

  private static String leader(ProcessCluster.Client client) {
    return Objects.requireNonNull(client.spike().cluster().leader());
  }

  private Disk disk(String name) {
    return Objects.requireNonNull(disks.get(name), name);
  }

  /** The node exits and the others keep serving. With space again, it restarts and catches up. */
  private void fill(ProcessCluster cluster, ProcessCluster.Client client, PutLoad load, String name, String role)
      throws Exception {
    long before = System.nanoTime();
    disk(name).fill();
    await().atMost(TIMEOUT).until(() -> cluster.log(name).contains("No space left on device"));
    long acknowledged = load.count();
    await().atMost(TIMEOUT).until(() -> load.count() > acknowledged + WRITES_DURING_OUTAGE);
    Duration gap = load.longestGap(before);
    assertThat(cluster.log(name)).contains("could not be written; exiting with code 75")
        .contains(cluster.directory().resolve(name).toString());
    assertThat(leader(client)).isNotEqualTo(name);
    Spike.Result full = cluster.spike("dev", "start", name);
    assertThat(full.status()).as(full.err()).isEqualTo(FAILED);
    assertThat(full.err()).contains(name, cluster.directory().resolve(name).toString()).hasLineCount(1);

    disk(name).makeRoom();
    cluster.start(name);
    HealthChecks.awaitHealthy(client.spike());
    try (ProcessCluster.Client singleNode = cluster.client(name)) {
      load.verify(singleNode.spike());
    }
    Evidence.report(
        "the disk of the %s was full: %d puts acknowledged so far, each stored once, also on that node; longest"
            + " time without an acknowledged put %d ms; error on the full disk: %s",
        role, load.count(), gap.toMillis(),
        full.err().strip());
  }

  private void readOnly(ProcessCluster cluster, ProcessCluster.Client client, String name) throws Exception {
    cluster.stop(name);
    disk(name).makeReadOnly();
    Spike.Result refused = cluster.spike("dev", "start", name);
    assertThat(refused.status()).as(refused.err()).isEqualTo(FAILED);
    assertThat(refused.err()).contains(name, cluster.directory().resolve(name).toString(), "ead-only file system")
        .hasLineCount(1);
    disk(name).makeWritable();
    cluster.start(name);
    HealthChecks.awaitHealthy(client.spike());
    Evidence.report("error on a read-only disk: %s", refused.err().strip());
  }

  /** The journal's disk has a single page, which a few records fill until they reach the log. */
  @Test
  void fullAuditDiskRejectsReadsAndEveryServedReadIsRecorded() throws Exception {
    requireDisks();
    String path = "tenants/disk/secret";
    Path home = directory.resolve("journal-cluster");
    ProcessCluster.start(home, "--nodes", "1").close();
    try (Disk disk = Disk.mountAt(home.resolve("nexus-1").resolve("journal"));
        ProcessCluster cluster = ProcessCluster.start(home);
        ProcessCluster.Client client = cluster.client()) {
      SpikeClient spike = client.spike();
      try (SecretValues values = SecretValues.of(Map.of("v", "x"))) {
        spike.put(path, values);
      }
      spike.audit().recording("disk", "full");
      disk.fill();
      List<String> served = new ArrayList<>();
      int refused = 0;
      for (int i = 0; i < READS; i++) {
        CallOptions once = spike.options().withRequestId("disk-" + i).withDeadline(READ_DEADLINE);
        try (SecretValues values = spike.with(once).get(path)) {
          assertThat(values).isNotNull();
          served.add("disk-" + i);
        } catch (SpikeException e) {
          assertThat(e.reason()).as(e.getMessage()).isEqualTo(Reason.OVERLOADED);
          refused++;
        }
      }
      disk.makeRoom();
      assertThat(cluster.log("nexus-1")).contains("cannot accept records", "No space left on device");
      List<String> recorded = new ArrayList<>();
      await().atMost(TIMEOUT).until(() -> {
        recorded.clear();
        spike.audit().query(new AuditQuery("disk", "", path, "", "secret get", "done", "", "", "", null, null, 0, 0, "",
            0, ""), record -> recorded.add(record.request()));
        return recorded.containsAll(served);
      });
      assertThat(recorded).doesNotHaveDuplicates();
      Evidence.report("%d reads on a journal of 4096 bytes: %d served, each recorded once, %d refused", READS,
          served.size(), refused);
    }
  }
}
