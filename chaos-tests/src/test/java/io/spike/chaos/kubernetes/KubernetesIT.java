package io.spike.chaos.kubernetes;

import static io.spike.chaos.kubernetes.Pods.DB;
import static io.spike.chaos.kubernetes.Pods.NEXUS;
import static io.spike.chaos.kubernetes.Pods.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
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
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/getting-started/kubernetes.md, and restarts pods in between. Each test builds on the previous one.
 */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class KubernetesIT {

  private Pods pods;
  private Path directory;
  private Shell shell;
  private boolean failed;
  private long testStart;
  private Shell.Script secretEvents;
  private Shell.Script dedicatedReleases;
  private Shell.Script load;

  @RegisterExtension
  final AfterTestExecutionCallback report = context -> {
    System.out.printf("kubernetes: %s took %d s%n", context.getRequiredTestMethod().getName(),
        Duration.ofNanos(System.nanoTime() - testStart).toSeconds());
    if (context.getExecutionException().isPresent()) {
      failed = true;
      pods.printLogs();
    }
  };

  @BeforeAll
  void connect(@TempDir Path temporary) throws Exception {
    pods = new Pods(temporary);
    directory = pods.directory;
    shell = pods.shell;
  }

  @BeforeEach
  void skipAfterAFailure() {
    assumeFalse(failed, "an earlier step failed");
    testStart = System.nanoTime();
  }

  @AfterAll
  void cleanUp() {
    if (pods != null) {
      pods.close();
    }
  }

  @Test
  @Order(1)
  void helmInstallStartsUnsealedCluster() throws IOException {
    runSection("Install");

    String output = shell.run("spike status");
    assertThat(output.lines()).filteredOn(line -> line.matches("spike-nexus-\\d .* unsealed .*")).hasSize(3);
    assertThat(output.lines()).filteredOn(line -> line.contains(" holds-shard ")).hasSize(3);
    assertThat(List.of(1, 2, 3)).map(i -> directory.resolve("shards/spike.recovery." + i + ".txt")).allSatisfy(file -> {
      assertThat(file).content().startsWith("spike:");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    });
    secretEvents = shell.start("""
        kubectl -n web get secrets --watch --output-watch-events \
          -o jsonpath='{.type} {.object.metadata.name} {.object.metadata.uid} {.object.data.password}{"\\n"}'""");
  }

  @Test
  @Order(2)
  void podReceivesSyncedSecretWithinElevenCommands() throws IOException {
    runSection("Give a pod a secret");
    pods.awaitPassword("first-password");

    runSection("Rotate a secret");

    pods.awaitPassword("second-password");
    assertThat(shell.run("kubectl -n web get secrets -o name")).isEqualTo("secret/db\n");
    assertThat(Pods.countCommands(section("Build the image") + section("Install") + section("Give a pod a secret")))
        .isLessThanOrEqualTo(11);
  }

  @Test
  @Order(3)
  void exportMatchesAppliedSecretsFile() throws IOException {
    String output = runSection("Store secrets from a file");
    String exported = output.substring(output.indexOf('{'));
    Files.writeString(directory.resolve("exported.json"), exported);

    assertThat(exported).contains("example-key", "second-password", "/ns/web/sa/shop", "storefront");
    // Both files describe exactly the stored secrets: a dry run fails on any difference.
    shell.run("spike apply --dry-run --prune -f - < secrets.json; spike apply --dry-run --prune -f - < exported.json");
  }

  @Test
  @Order(4)
  void secretRestrictedToOnePodIdentityIsDeniedToOtherPod() throws IOException {
    runSection("Read a secret from a pod");

    assertThat(shell.run("kubectl -n web logs shop")).contains("example-key");
    assertThat(shell.run("kubectl -n web logs blog")).doesNotContain("example-key");
    assertThat(shell.run("kubectl -n web get pod shop blog -o jsonpath='{..terminated.exitCode}'")).isEqualTo("0 3");
    // The same pod identity can read another secret, so the binding denied it, not the login or the policy.
    assertThat(shell.run("""
        kubectl -n web create token blog --audience spike | kubectl -n spike exec -i deploy/spike-pilot -- bash -ec '
          export SPIKE_ADDR=https://spike-nexus:8200 SPIKE_CA_BUNDLE=$SPIKE_SVID_BUNDLE_FILE
          SPIKE_TOKEN=$(spike login --issuer kubernetes --jwt-file - --token-only) spike secret get %s'
        """.formatted(DB))).contains("second-password");
  }

  @Test
  @Order(5)
  void pluginSavesBackupAndRefusesToRebuildHealthyCluster() throws IOException {
    assertThat(shell.run(Pods.commands("operations/runbooks.md", "Save a backup"))).contains("all entries")
        .doesNotContain("cannot be restored");

    assertThat(directory.resolve("spike.backup")).isNotEmptyFile();
    assertThat(shell.run("! spike backup spike.backup")).contains("exists");
    assertThat(shell.run("! spike recover-quorum survivor.backup")).contains("has a quorum");
  }

  @Test
  @Order(6)
  void rollingUpgradeFailsNoWriteAndKeepsEnoughUnsealShardsAvailable() throws Exception {
    List<String> before = pods.ids(SERVERS);
    shell.run(
        """
            kubectl -n spike apply -f - <<END
            {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: shard-watch}, spec: {podSelector: {},
              ingress: [{from: [{podSelector: {}}], ports: [{port: 8601}]}], egress: [{to: [{podSelector: {}}], ports: [{port: 8601}]}]}}
            END""");
    load = PodLoad.start(pods);
    load.awaitOutput(PodLoad.STARTED);
    // A rollout mostly waits, so the next test's releases start meanwhile.
    dedicatedReleases = installDedicatedReleases();

    runSection("Upgrade");

    load.send("stop");
    String result = load.awaitOutput(PodLoad.STOPPED);
    System.out.print(result);
    assertThat(result).contains("shards: fewest 2, lost 3, now 3,", "to the nodes: failed [],",
        "through the Service: failed [],");
    assertThat(pods.ids(SERVERS)).hasSize(6).doesNotContainAnyElementsOf(before);
  }

  /**
   * Two single-node releases, acme and globex, whose IDs differ only in the tenant and come from one CA.
   * They request little CPU, so that they do not slow the rollout.
   */
  private Shell.Script installDedicatedReleases() {
    return shell.start(
        """
            install() {
              helm install "$1" deploy/helm/spike --namespace spike-dedicated --create-namespace "${@:2}" \
                --set-string image.repository="$REPOSITORY",image.tag="$TAG" --set tenancy.mode=dedicated,tenancy.tenant="$1" \
                --set nexus.replicas=1,nexus.persistence.enabled=false,keeper.replicas=1,keeper.threshold=1 \
                --set nexus.minReadySeconds=0,keeper.minReadySeconds=0,networkPolicy.enabled=false \
                --set={nexus,keeper,bootstrap,pilot,recovery}.resources.requests.cpu=10m
            }
            install acme
            install globex --set identity.selfSigned.existingSecret=acme-ca,identity.perNamespace=false
            for workload in statefulset/{acme,globex}-nexus deployment/{acme,globex}-pilot; do
              kubectl -n spike-dedicated rollout status $workload --timeout=11m
            done
            for release in acme globex; do
              kubectl spike -n spike-dedicated --release $release save-shards shards-$release
            done
            """);
  }

  @Test
  @Order(7)
  void perTenantHelmReleaseRejectsAdministratorOfOtherTenant() {
    dedicatedReleases.finish();

    assertThat(callAsPilot("acme", "acme", "put probe owner=acme")).contains("exit 0");
    assertThat(callAsPilot("globex", "globex", "put probe owner=globex")).contains("exit 0");
    assertThat(callAsPilot("acme", "globex", "get probe")).contains("exit 3").doesNotContain("owner");
    assertThat(callAsPilot("globex", "acme", "put probe owner=globex")).contains("exit 3");
    assertThat(callAsPilot("acme", "acme", "get probe")).contains("acme", "exit 0").doesNotContain("globex");
    shell.run("kubectl delete namespace spike-dedicated --wait=false");
  }

  /** The pilot is configured to trust the target's Nexus, so that only the server can refuse. */
  private String callAsPilot(String pilot, String target, String command) {
    return shell.run(
        """
            status=0
            kubectl -n spike-dedicated exec deploy/%s-pilot -- env SPIKE_ADDR=https://%2$s-nexus:8553 SPIKE_TRUST_ROOT_NEXUS=tenant/%2$s \
              spike secret %3$s || status=$?
            echo "exit $status"
            """
            .formatted(pilot, target, command));
  }

  @Test
  @Order(8)
  void deletedNexusPodsUnsealAndKeepAcknowledgedWrites() {
    List<String> before = pods.ids(NEXUS);

    shell.run("kubectl -n spike delete pod -l " + NEXUS);

    pods.awaitNodes(3, "unsealed");
    assertThat(pods.ids(NEXUS)).hasSize(3).doesNotContainAnyElementsOf(before);
    assertThat(load.finish()).contains(PodLoad.VERIFIED);
  }

  @Test
  @Order(9)
  void syncedSecretSurvivesOutagesAndFollowsRotations() {
    shell.run("spike secret put " + DB + " password=third");

    // The event for this rotation, in Base64, shows that the watch has lasted until now.
    List<String> events = secretEvents.awaitOutput(" dGhpcmQ=\n").lines().toList();
    String secret = events.getFirst().split(" ", -1)[2];
    assertThat(events.getFirst()).startsWith("ADDED db ");
    assertThat(events.subList(1, events.size()))
        .allSatisfy(event -> assertThat(event).matches("MODIFIED db " + secret + " \\S+"));
    pods.awaitPassword("third");
  }

  @Test
  @Order(10)
  void helmUninstallSucceeds() throws IOException {
    assertThat(runSection("Uninstall")).contains("release \"spike\" uninstalled");
  }

  private String runSection(String heading) throws IOException {
    return shell.run(section(heading));
  }

  private static String section(String heading) throws IOException {
    return Pods.commands("getting-started/kubernetes.md", heading);
  }
}
