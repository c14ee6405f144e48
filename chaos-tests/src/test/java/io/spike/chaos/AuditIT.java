package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditQuery;
import io.spike.api.ListNamesRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadSvidSource;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Audit queries on real processes, and the durability of records when nodes are killed. */
@Tag("faults")
class AuditIT {

  private static final String TENANT = "chaos-audit";
  private static final String PATH = "tenants/" + TENANT + "/read/";
  private static final int CALLERS = 8;
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  @Tag("nightly")
  void leakedSecretInvestigationExampleScriptSucceeds() {
    assertThat(Spike.runScript(Map.of(), "examples/leak.sh").orFail().out()).endsWith("done\n");
  }

  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
  void acknowledgedRequestsAreRecordedOnceDespiteNodeKills(@TempDir Path directory) throws Exception {
    // Without snapshots, each restart would replay the whole log and take longer than the one before.
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"), "--set",
        "SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES=500")) {
      killNodesAndCountRecords(cluster);
    }
  }

  private static void killNodesAndCountRecords(ProcessCluster cluster) throws Exception {
    Queue<String> written = new ConcurrentLinkedQueue<>();
    Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    AtomicBoolean stopped = new AtomicBoolean();
    String workload = "spiffe://" + cluster.environment().get("SPIKE_TRUST_ROOT") + "/tenant/" + TENANT + "/app";
    Process identity = Spike.command("dev", "as", "--data-dir", cluster.directory().toString(), workload, "--",
        "sh", "-c", "echo $SPIFFE_ENDPOINT_SOCKET; exec cat").start();
    try (ProcessCluster.Client client = cluster.client(); ProcessCluster.Client app = client(cluster, identity)) {
      SpikeClient spike = client.spike();
      put(spike, PATH + "first");
      spike.audit().recording(TENANT, "full");
      spike.putPolicy(new PutPolicyRequest(TENANT, "^" + workload + "$", "^spike/system/cipher/exec$",
          List.of("execute"), OptionalLong.empty()));
      List<Thread> callers = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        int caller = i;
        callers.add(Thread.ofVirtual().start(() -> writeAndRead(spike, caller, written, acknowledged, stopped)));
      }
      callers.add(Thread.ofVirtual().start(() -> encryptAndBeDenied(app.spike(), acknowledged, stopped)));
      for (int i = 0; i < Scale.AUDIT_KILLS; i++) {
        String node = "nexus-" + (i % 3 + 1);
        cluster.kill(node);
        int before = written.size();
        await().atMost(TIMEOUT).until(() -> written.size() > before + CALLERS);
        cluster.start(node);
        HealthChecks.awaitHealthy(spike);
      }
      stopped.set(true);
      for (Thread caller : callers) {
        caller.join();
      }

      Map<String, Long> recordCounts = new HashMap<>();
      // A killed node's journal reaches the log soon after the node is unsealed.
      await().atMost(TIMEOUT).until(() -> {
        recordCounts.clear();
        for (String operation : List.of("secret get", "secret metadata", "secret names", "cipher encrypt")) {
          countRecords(spike, operation, "done", recordCounts);
        }
        countRecords(spike, "secret get", "denied", recordCounts);
        return recordCounts.keySet().stream().map(key -> key.split(" ")[0]).collect(Collectors.toSet())
            .containsAll(acknowledged);
      });
      assertThat(recordCounts.values()).as("records per attempt").containsOnly(1L);
      assertThat(acknowledged.stream().map(id -> id.split("-")[0]).distinct()).as("kinds of acknowledged requests")
          .containsExactlyInAnyOrder("get", "details", "names", "encrypt", "denied");
      Map<String, Long> writes = new HashMap<>();
      countRecords(spike, "secret put", "done", writes);
      assertThat(writes.keySet()).containsAll(written);
      assertThat(writes.values()).as("records per write").containsOnly(1L);
      Evidence.report(
          "nodes killed in turn, %d times in all, under reads, lists, cipher calls, denials and writes: %d writes and %d"
              + " other requests acknowledged, each recorded once; %d more records of requests whose response was lost",
          Scale.AUDIT_KILLS, written.size(),
          acknowledged.size(), recordCounts.size() - acknowledged.size());
    } catch (Exception | AssertionError e) {
      Evidence.saveLogs(AuditIT.class, cluster.directory());
      throw e;
    } finally {
      // After a failure, the callers would otherwise spin and starve later tests.
      stopped.set(true);
      identity.destroy();
    }
  }

  /** A client with the identity of {@code workload}, which is valid while that process runs. */
  private static ProcessCluster.Client client(ProcessCluster cluster, Process workload) throws IOException {
    Map<String, String> environment = cluster.environment();
    SvidSource identity = WorkloadSvidSource.open(workload.inputReader().readLine(), TIMEOUT, _ -> true);
    SpiffeId nexus = new SpiffeId(Objects.requireNonNull(environment.get("SPIKE_TRUST_ROOT")), "/spike/nexus");
    List<String> addresses = List.of(Objects.requireNonNull(environment.get("SPIKE_ADDR")).split(","));
    return new ProcessCluster.Client(identity,
        SpikeClient.open(ClientSettings.of(addresses, identity, id -> id.isAtOrBelow(nexus))));
  }

  /**
   * Adds the number of records to {@code counts}: by path for writes, otherwise by request, node and arrival time. A
   * client that times out can send a read to the same node again, and each attempt gets its own record.
   */
  private static void countRecords(SpikeClient spike, String operation, String outcome, Map<String, Long> counts) {
    // Cipher requests have no secret path.
    boolean cipher = operation.startsWith("cipher");
    spike.audit().query(
        new AuditQuery(cipher ? TENANT : null, "", "", cipher ? "" : PATH, operation, outcome, "", "", "", null, null,
            0, 0, "", 0, ""),
        record -> counts.merge(operation.equals("secret put")
            ? record.path()
            : record.request() + " " + record.node() + " " + record.time(),
            (long) record.count(), Long::sum) != null);
  }

  /** Each write has a unique path, and each other request a unique ID. */
  private static void writeAndRead(SpikeClient spike, int caller, Queue<String> written, Queue<String> acknowledged,
      AtomicBoolean stopped) {
    for (int i = 0; !stopped.get(); i++) {
      String id = caller + "-" + i;
      try {
        put(spike, PATH + id);
        written.add(PATH + id);
        SecretValues values = spike.with(spike.options().withRequestId("get-" + id)).get(PATH + id);
        acknowledged.add("get-" + id);
        if (values != null) {
          values.close();
        }
        spike.with(spike.options().withRequestId("details-" + id)).details(PATH + id);
        acknowledged.add("details-" + id);
        // Each path is listed once, so that no records are aggregated.
        spike.with(spike.options().withRequestId("names-" + id)).names(ListNamesRequest.below(PATH + id, true));
        acknowledged.add("names-" + id);
        Thread.sleep(PAUSE);
      } catch (SpikeException e) {
        // An unacknowledged request may or may not be recorded.
        assertThat(e.kind()).isNotEqualTo(SpikeException.Kind.NOT_FOUND);
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  /** At most ten times a second, because further denials are aggregated. */
  private static void encryptAndBeDenied(SpikeClient app, Queue<String> acknowledged, AtomicBoolean stopped) {
    for (int i = 0; !stopped.get(); i++) {
      try {
        app.with(app.options().withRequestId("encrypt-" + i)).encrypt(new byte[1]);
        acknowledged.add("encrypt-" + i);
        app.with(app.options().withRequestId("denied-" + i)).get(PATH + "first");
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.DENIED) {
          acknowledged.add(e.requestId());
        }
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private static void put(SpikeClient spike, String path) {
    try (SecretValues values = SecretValues.of(Map.of("v", "x"))) {
      spike.put(path, values);
    }
  }
}
