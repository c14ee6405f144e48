package io.spike.chaos.kubernetes;

import static io.spike.chaos.kubernetes.Pods.SERVERS;
import static io.spike.chaos.kubernetes.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the enterprise profile with SPIRE on three nodes in three zones. Each test builds on the previous one. */
@Tag("kubernetes")
@EnabledIfEnvironmentVariable(named = "SPIKE_TEST_ZONES", matches = ".+", disabledReason = "part of scripts/kubernetes.sh --zones")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class ZonesIT {
  private static final String RUNBOOKS = "operations/runbooks.md";
  private static final String PROFILE = "deploy/helm/spike/profiles/enterprise.yaml";
  private static final String UPGRADE = "helm upgrade spike deploy/helm/spike -n spike --reset-then-reuse-values --wait --timeout 10m";
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
  private static final Duration MAX_RECONNECT = Duration.ofSeconds(30);
  /** Kubernetes sends DNS queries to the lost zone for all this time. */
  private static final Duration ZONE_LOSS = Duration.ofSeconds(20);

  private final List<String> acknowledged = new ArrayList<>();
  private Pods pods;
  private Zones zones;
  private boolean failed;

  @RegisterExtension
  final AfterTestExecutionCallback report = context -> {
    if (context.getExecutionException().isPresent()) {
      failed = true;
      pods.printLogs();
    }
  };

  @BeforeAll
  void connect(@TempDir Path directory) throws Exception {
    pods = new Pods(directory);
    zones = new Zones(pods);
  }

  @BeforeEach
  void skipAfterAFailure() {
    assumeFalse(failed, "an earlier step failed");
  }

  @AfterAll
  void cleanUp() {
    if (pods != null) {
      pods.close();
    }
  }

  @Test
  @Order(1)
  void previousReleaseStartsOneNodeAndKeeperInEachZone() throws Exception {
    // The profile's CPU requests would not fit on a small machine, and this cluster has no backup target.
    pods.run("""
        cat > values.yaml <<END
        image: {repository: "$REPOSITORY", tag: "$TAG"}
        identity: {spire: {hostPath: /run/spire, clusterSPIFFEIDs: {classless: true}}}
        nexus: {resources: {requests: {cpu: 300m, memory: 1Gi}, limits: {memory: 1Gi}}}
        keeper: {resources: {requests: {cpu: 100m}}}
        backup: {continuous: false}
        END
        helm install spike "$SPIKE_TEST_RELEASE/deploy/helm/spike" -n spike --create-namespace --wait --timeout 10m \\
          -f "$SPIKE_TEST_RELEASE/%s" -f values.yaml --set image.tag=released
        """.formatted(PROFILE));
    pods.run(Pods.commands(RUNBOOKS, "Save the recovery shards"));
    zones.installClients();

    assertThat(serverFields("spec.nodeName")).containsExactlyInAnyOrder("node-1", "node-1", "node-2", "node-2",
        "node-3",
        "node-3");
  }

  @Test
  @Order(2)
  void upgradeToAnotherImageFailsNoWrite() throws Exception {
    SteadyWriter writer = startWriter(1);

    pods.run(UPGRADE + " --set-string image.tag=$TAG");
    awaitHealthy(1);
    // The upgrade check probes the members again, and the one that restarted last may not answer it yet.
    eventually().atMost(MAX_RECONNECT)
        .ignoreExceptionsMatching(e -> String.valueOf(e.getMessage()).contains("the node is unreachable"))
        .until(() -> zones.spikeOn(1, "operator upgrade finalize --yes").contains("is at feature level"));

    stop(writer);
    assertThat(writer.failures()).isEmpty();
    assertThat(serverFields("spec.containers[0].image")).containsOnly(System.getenv("SPIKE_TEST_IMAGE"));
    assertThat(pods.run("spike status --check || echo exit $?"))
        .contains("no-backup", "sealed-after-restart", "exit 10")
        .containsPattern("Accepted +zones-not-checked").doesNotContain("upgrade-not-finalized", "OUTAGE");
  }

  /** After the first case, one of the surviving nodes has only just rejoined. */
  @ParameterizedTest
  @CsvSource({"cut, 1", "kill, 2", "cut, 3", "kill, 1", "cut, 2"})
  @Order(3)
  void losingTheLeadersZoneWithItsDnsPodPausesOtherZonesBriefly(String fault, int node) throws Exception {
    zones.spikeOn(node, "operator transfer " + zones.nexusOn(node));
    List<SteadyWriter> writers = List.of(startWriter(node % 3 + 1), startWriter((node + 1) % 3 + 1));
    assertThat(zones.spikeOn(node, "status")).containsPattern("(?m)^" + zones.nexusOn(node) + " +leader ");

    zones.control(fault, node);
    Thread.sleep(ZONE_LOSS);
    writers.forEach(this::stop);
    zones.control(fault.equals("cut") ? "heal" : "start", node, "zone-" + node);
    awaitHealthy(node);

    assertThat(writers).allSatisfy(writer -> {
      assertThat(writer.failures()).isEmpty();
      assertThat(writer.maxPause()).isLessThanOrEqualTo(MAX_PAUSE);
    });
  }

  @Test
  @Order(4)
  void drainingEachNodeFailsNoWriteAndNeverStopsTwoServers() throws Exception {
    SteadyWriter writer = startWriter(1);
    String drain = "kubectl drain --ignore-daemonsets --delete-emptydir-data node-";

    for (int node = 1; node <= 3; node++) {
      pods.run(drain + node + " --timeout=3m");
      assertThat(pods.run("! " + drain + (node % 3 + 1) + " --timeout=3s")).contains("disruption budget");
      pods.run("kubectl uncordon node-{1,2,3}");
      awaitHealthy(1);
    }

    stop(writer);
    assertThat(writer.failures()).isEmpty();
  }

  @Test
  @Order(5)
  void serversWarnOfAStoppedSpireServerAndRecoverWithoutARestart() throws Exception {
    List<String> containers = serverFields("status.containerStatuses[0].containerID");
    // The client's SVID must outlast the outage.
    String setLifetime = "kubectl get clusterspiffeids -l '" + SERVERS
        + "' -o name | xargs kubectl patch --type merge -p '{\"spec\": {\"ttl\": \"%ds\"}}'";
    pods.run(setLifetime.formatted(60));
    awaitSvidLifetime("\\d\\d");

    zones.control("stop-spire");
    eventually().untilAsserted(() -> assertThat(zones.spikeOn(1, "status || true")).contains("certificate-expiring"));
    eventually()
        .untilAsserted(() -> assertThat(serverFields("status.containerStatuses[0].ready")).containsOnly("false"));
    zones.control("start-spire");
    pods.run(setLifetime.formatted(3600));

    awaitSvidLifetime("\\d{4}");
    awaitHealthy(1);
    stop(startWriter(1));
    assertThat(serverFields("status.containerStatuses[0].containerID")).isEqualTo(containers);
  }

  private void awaitSvidLifetime(String secondsPattern) {
    eventually().untilAsserted(() -> assertThat(pods.run("""
        for server in spike-nexus-{0,1,2}:8600 spike-keeper-{0,1,2}:8601; do
          kubectl get --raw /api/v1/namespaces/spike/pods/$server/proxy/metrics | grep ^spike_svid_lifetime_seconds
        done""").lines()).hasSize(6).allMatch(line -> line.matches("\\S+ " + secondsPattern + "(\\.\\d+)?")));
  }

  @Test
  @Order(6)
  void pluginReportsANodeThatHasJustDied() throws Exception {
    pods.run(Pods.commands(RUNBOOKS, "Save a backup"));

    zones.control("kill", 3);

    assertThat(pods.run("spike --timeout 120 status --check || true")).contains("node-unreachable");
  }

  @Test
  @Order(7)
  void rehearsalWorksWhileAZoneIsDownAndHasNoRoleInProduction() throws Exception {
    zones.awaitNotReady(3);

    // As the page says for a release with SPIRE.
    String output = pods.run(Pods.commands(RUNBOOKS, "Rehearse a restore").replace("-f ",
        "--set identity.perNamespace=true -f " + PROFILE + " -f "));

    assertThat(output).contains("ready to use", "has no working node", "REHEARSAL");
    assertThat(pods.run("kubectl spike -n spike2 secret list").lines().map(line -> line.replaceFirst("^- ", "")))
        .containsAll(acknowledged);
    // The client is configured to trust production, so that only the server can refuse.
    assertThat(pods.run("""
        kubectl -n spike2 create job administrator --from=cronjob/spike-pilot
        kubectl -n spike2 wait job/administrator --for=jsonpath='{.status.ready}'=1 --timeout=2m
        kubectl -n spike2 exec job/administrator -- env SPIKE_ADDR=https://spike-nexus.spike:8553 \\
          SPIKE_TRUST_ROOT_NEXUS=spike.ist spike secret put from-rehearsal a=b || echo exit $?
        """)).contains("exit 3");
    pods.run(Pods.commands(RUNBOOKS, "End a rehearsal"));
  }

  @Test
  @Order(8)
  void runbookReplacesADeadNode() throws Exception {
    SteadyWriter writer = startWriter(1);

    zones.control("start", 4, "zone-3");
    deleteDeadNode(3);
    awaitHealthy(4);

    stop(writer);
    assertThat(writer.failures()).isEmpty();
    SteadyWriter.verify(pods, zones.clientOn(4), acknowledged);
  }

  @Test
  @Order(9)
  void quorumIsRecoveredWhileAZoneIsDown() throws Exception {
    String recover = Pods.outageCommand("Recover from quorum loss");
    zones.control("kill", 4);
    pods.run("kubectl -n spike delete pvc/data-%1$s pod/%1$s".formatted(zones.nexusOn(2)));
    zones.awaitNotReady(4);

    assertThat(pods.run("! " + recover)).contains("kubectl delete node node-4", "no data was changed");
    deleteDeadNode(4);

    assertThat(pods.run(recover)).contains("has no working node", "has recovered");
    stop(startWriter(2));
    SteadyWriter.verify(pods, zones.clientOn(2), acknowledged);
  }

  private void deleteDeadNode(int node) throws IOException {
    pods.run(Pods.commands(RUNBOOKS, "Replace a dead Kubernetes node").replace("NODE", "node-" + node)
        .replace("spike-nexus-2", zones.nexusOn(node)));
  }

  private SteadyWriter startWriter(int node) throws Exception {
    return SteadyWriter.startIn(pods, zones.clientOn(node), "zones/" + System.nanoTime() + "/");
  }

  private void stop(SteadyWriter writer) {
    writer.awaitProgress();
    writer.stop();
    acknowledged.addAll(writer.acknowledged());
  }

  /** Kubernetes does not notice a short outage of a node, so this also asks the client on that node. */
  private void awaitHealthy(int node) {
    eventually().untilAsserted(() -> {
      assertThat(serverFields("status.containerStatuses[0].ready")).hasSize(6).containsOnly("true");
      String status = zones.spikeOn(node, "status");
      assertThat(status.lines())
          .filteredOn(line -> line.matches("spike-\\S+ +((leader|follower) .* unsealed|holds-shard) .*"))
          .as(status).hasSize(6);
      assertThat(status).doesNotContain("node-not-serving");
    });
  }

  private List<String> serverFields(String path) {
    return List
        .of(pods.run("kubectl -n spike get pods -l '" + SERVERS + "' -o jsonpath='{.items[*]." + path + "}'")
            .split(" "));
  }
}
