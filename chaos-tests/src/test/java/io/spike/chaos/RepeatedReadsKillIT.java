package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.SecretUse;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is killed with open counts of repeated reads loses none, and counts none twice. */
@Tag("faults")
@Tag("nightly")
class RepeatedReadsKillIT {

  private static final String NODE = "nexus-1";
  private static final String PATH = "tenants/acme/db";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int INCOMPLETE = 9;

  @TempDir
  Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();

  private Spike.Result spike(String node, String command) {
    Map<String, String> onOneNode = new HashMap<>(environment);
    onOneNode.put("SPIKE_ADDR", addresses.get(node));
    return InProcessCli.run(onOneNode, command.split(" ", -1));
  }

  /** Returns a time just before the last read. */
  private static Instant read(ProcessCluster cluster, int times) throws Exception {
    Instant beforeLast = Instant.now();
    try (ProcessCluster.Client client = cluster.client(NODE)) {
      for (int i = 0; i < times; i++) {
        beforeLast = Instant.now();
        assertThat(client.spike().get(PATH)).isNotNull();
      }
    }
    return beforeLast;
  }

  private void assertReads(ProcessCluster cluster, int count, Instant beforeLast) throws Exception {
    await().atMost(TIMEOUT).until(() -> spike("nexus-2", "audit query --path " + PATH).status() == 0);
    try (ProcessCluster.Client client = cluster.client("nexus-2")) {
      List<SecretUse> uses = client.spike().audit().usesOf(PATH, null, null);
      assertThat(uses).filteredOn(use -> use.read() && !use.exported()).singleElement().satisfies(use -> {
        assertThat(use.count()).isEqualTo(count);
        assertThat(use.last()).isAfter(beforeLast);
      });
    }
  }

  private static List<AuditFindings.Found> found(Path proof) throws Exception {
    return Codecs.of(AuditFindings.class).decode(Files.readAllBytes(proof)).found();
  }

  @Test
  void killedNodeCommitsOpenCountsOnce() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(home.resolve("cluster"), "--nodes", "3", "--keepers", "1")) {
      environment.putAll(cluster.environment());
      try (ProcessCluster.Client client = cluster.client()) {
        client.spike().cluster().nodes().forEach(node -> addresses.put(node.name(), node.address()));
      }
      spike(NODE, "secret put " + PATH + " v=1").orFail();
      assertReads(cluster, 5, read(cluster, 5));

      Instant beforeLast = read(cluster, 40);
      cluster.kill(NODE);
      await().atMost(TIMEOUT).untilAsserted(() -> {
        Spike.Result whileDown = spike("nexus-2", "audit who-read --no-copies " + PATH);
        assertThat(whileDown.status()).isEqualTo(INCOMPLETE);
        assertThat(whileDown.err()).contains("repeated reads on " + NODE);
      });
      Path importKey = Files.writeString(home.resolve("key"), spike("nexus-2", "tenant get-import-key").out());
      for (String export : List.of("tenant export acme --for @" + importKey + " -o " + home.resolve("acme.tenant"),
          "audit export --once --state " + home.resolve("state") + " " + home.resolve("audit.jsonl"))) {
        Spike.Result whileDown = spike("nexus-2", export);
        assertThat(whileDown.status()).as(whileDown.err()).isEqualTo(INCOMPLETE);
        assertThat(whileDown.err()).contains("repeated reads on " + NODE);
      }
      cluster.start(NODE);
      assertReads(cluster, 45, beforeLast);
      String counts = "audit query --operation secret --path " + PATH;
      assertThat(spike("nexus-3", counts + " -f json").out()).contains("\"count\":40");
      Path proof = home.resolve("proof.json");
      spike("nexus-3", counts + " --prove " + proof).orFail();
      Path cut = home.resolve("cut.json");
      spike("nexus-3", counts + " --until " + beforeLast + " --prove " + cut).orFail();
      assertThat(found(cut)).as("also the count that ends after --until").isEqualTo(found(proof));

      assertThat(spike("nexus-3", "audit recording strict").out()).isEqualTo("strict\n");
      assertThat(spike("nexus-2", "audit recording").out()).isEqualTo("strict\n");
    }
  }
}
