package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.HealthAnswer;
import io.spike.api.NodeRole;
import io.spike.api.Routes;
import io.spike.api.wire.Codecs;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** How the processes of a development cluster are started. */
@ExtendWith(SharedCluster.class)
@Tag("packaging")
class DevClusterStartIT {

  /** The first node that {@code spike dev} probes to find the leader. */
  private static final String NODE = "nexus-1";
  private static final int FAILED = 2;

  @Test
  void everyServerUsesAotCache(ProcessCluster cluster) throws Exception {
    Map<String, Long> processes = new TreeMap<>(cluster.processes());
    processes.keySet().removeIf(name -> !name.startsWith("nexus-") && !name.startsWith("keeper-"));
    assertThat(processes).hasSize(6);
    for (Map.Entry<String, Long> process : processes.entrySet()) {
      assertThat(Files.readString(Path.of("/proc", process.getValue().toString(), "maps")))
          .contains("/cli/target/dist/" + (process.getKey().startsWith("keeper-") ? "keeper.aot" : "server.aot"));
    }
  }

  /** The foreign server could belong to another development cluster. */
  @Test
  @Tag("nightly")
  void unrelatedServerOnPortIsNotMistakenForNode(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      String port = Objects.requireNonNull(cluster.environmentOf(NODE).get("SPIKE_NEXUS_HEALTH_PORT"));
      cluster.stop(NODE);
      HttpServer other = startFakeLeader(Integer.parseInt(port));
      try {
        Spike.Result start = cluster.spike("dev", "start", NODE);
        assertThat(start.status()).as(start.err()).isEqualTo(FAILED);
        assertThat(start.err()).contains("port " + port + " of " + NODE + " is in use").hasLineCount(1);
        assertThat(cluster.spike("dev", "ps").orFail().out()).containsPattern(NODE + " +stopped");
        assertThat(cluster.spike("dev", "start", "leader").err()).doesNotContain(NODE);
      } finally {
        other.stop(0);
      }
      cluster.start(NODE);
      HealthChecks.awaitHealthy(client.spike());
    }
  }

  @Test
  void commandRunUnderDevIdentityReceivesForwardedSigterm(ProcessCluster cluster) throws Exception {
    Process as = Spike
        .command("dev", "as", "--data-dir", cluster.directory().toString(), "spiffe://spike.ist/workload/web",
            "--", "sh", "-c", "trap 'echo told; exit 7' TERM; echo runs; while :; do sleep 0.1; done")
        .start();
    try (BufferedReader out = as.inputReader()) {
      assertThat(out.readLine()).isEqualTo("runs");
      as.toHandle().destroy();
      assertThat(out.readLine()).isEqualTo("told");
      assertThat(as.waitFor()).isEqualTo(7);
    }
  }

  @Test
  void commandRunUnderDevIdentityDoesNotInheritSuperuserToken(ProcessCluster cluster) throws Exception {
    String id = "spiffe://spike.ist/workload/web";
    ProcessBuilder as = Spike.command("dev", "as", "--data-dir", cluster.directory().toString(), id, "--", "sh", "-c",
        "curl -sS --cacert \"$VAULT_CACERT\" -H \"X-Vault-Token: $VAULT_TOKEN\" \"$VAULT_ADDR/v1/auth/token/lookup-self\"");
    as.environment().putAll(cluster.environment());
    assertThat(new String(as.start().getInputStream().readAllBytes(), UTF_8)).contains(id).doesNotContain("superuser");
  }

  private static HttpServer startFakeLeader(int port) throws IOException {
    byte[] body = Codecs.of(HealthAnswer.class)
        .encode(new HealthAnswer(true, false, false, NodeRole.LEADER, NODE, null, "other"));
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(Routes.HEALTH, exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    });
    server.start();
    return server;
  }
}
