package io.spike.chaos.kubernetes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/kubernetes.md, and restarts pods in between, in the cluster of {@code KUBECONFIG} with the image
 * {@code SPIKE_TEST_IMAGE}. Each test builds on the previous one.
 */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class KubernetesIT {

  private static final String NAMESPACES = "spike web spike-dedicated";
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```");
  private static final String DB = "tenants/acme/clusters/prod/namespaces/web/secrets/db";
  private static final String NEXUS = "app.kubernetes.io/component=nexus";
  private static final String SERVERS = "app.kubernetes.io/component in (nexus,keeper)";

  private Path directory;
  private String page;
  private Shell shell;
  private boolean ownsNamespaces;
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
      printPods();
    }
  };

  @BeforeAll
  void connect(@TempDir Path temporary) throws Exception {
    // Without this check, kubectl would use whichever cluster the user last selected.
    Prerequisites.require(!System.getenv().getOrDefault("KUBECONFIG", "").isBlank(), "A cluster in KUBECONFIG");
    String image = System.getenv().getOrDefault("SPIKE_TEST_IMAGE", "");
    Prerequisites.require(!image.isBlank(), "An image in SPIKE_TEST_IMAGE");
    assertThat(image).as("SPIKE_TEST_IMAGE, as REPOSITORY:TAG").matches("[^@]+:[\\w.-]+");
    Prerequisites.requireCommand("kubectl", "kubectl", "version", "--client");
    Prerequisites.requireCommand("Helm", "helm", "version");
    directory = temporary;
    Files.createSymbolicLink(directory.resolve("deploy"), Spike.root().resolve("deploy"));
    page = Files.readString(Spike.root().resolve("docs/kubernetes.md"));
    int colon = image.lastIndexOf(':');
    shell = new Shell(directory, Map.of("REPOSITORY", image.substring(0, colon), "TAG", image.substring(colon + 1)),
        page.lines().filter(line -> line.startsWith("spike() ")).collect(joining("\n")));
    assertThat(shell.run("kubectl get namespace --ignore-not-found -o name " + NAMESPACES))
        .as("namespaces that the tests create and delete must not exist yet").isEmpty();
    ownsNamespaces = true;
  }

  @BeforeEach
  void skipAfterAFailure() {
    assumeFalse(failed, "an earlier step failed");
    testStart = System.nanoTime();
  }

  @AfterAll
  void cleanUp() {
    if (ownsNamespaces) {
      shell.close();
      shell.run("kubectl delete namespace --ignore-not-found --wait=false " + NAMESPACES);
    }
  }

  @Test
  @Order(1)
  void helmInstallStartsUnsealedCluster() {
    String output = runSection("Install");

    assertThat(output.lines()).filteredOn(line -> line.matches("spike-nexus-\\d .* unsealed .*")).hasSize(3);
    assertThat(output.lines()).filteredOn(line -> line.contains(" holds-shard ")).hasSize(3);
    secretEvents = shell.start("""
        kubectl -n web get secrets --watch --output-watch-events \
          -o jsonpath='{.type} {.object.metadata.name} {.object.metadata.uid} {.object.data.password}{"\\n"}'""");
  }

  @Test
  @Order(2)
  void commandsInHelmNotesExportRecoveryShards() {
    runNotes("create job spike-recover");

    assertThat(List.of(1, 2, 3))
        .allSatisfy(i -> assertThat(directory.resolve("spike.recovery." + i + ".txt")).isNotEmptyFile());
  }

  @Test
  @Order(3)
  void exportMatchesAppliedSecretsFile() throws IOException {
    String output = runSection("Store secrets");
    String exported = output.substring(output.indexOf('{'));
    Files.writeString(directory.resolve("exported.json"), exported);

    assertThat(exported).contains("example-key", "first-password", "/ns/web/sa/shop", "storefront");
    // Both files describe exactly the stored secrets: a dry run fails on any difference.
    shell.run("spike apply --dry-run --prune -f - < secrets.json; spike apply --dry-run --prune -f - < exported.json");
  }

  @Test
  @Order(4)
  void secretRestrictedToOnePodIdentityIsDeniedToOtherPod() {
    runSection("Read a secret from a pod");

    assertThat(shell.run("kubectl -n web logs shop")).contains("example-key");
    assertThat(shell.run("kubectl -n web logs blog")).doesNotContain("example-key");
    assertThat(shell.run("kubectl -n web get pod shop blog -o jsonpath='{..terminated.exitCode}'")).isEqualTo("0 3");
    // The same pod identity can read another secret, so the binding denied it, not the login or the policy.
    assertThat(shell.run("""
        kubectl -n web create token blog --audience spike | kubectl -n spike exec -i deploy/spike-pilot -- bash -ec '
          export SPIKE_ADDR=https://spike-nexus:8200 SPIKE_CA_BUNDLE=$SPIKE_SVID_BUNDLE_FILE
          SPIKE_TOKEN=$(spike login --issuer kubernetes --jwt-file - --token-only) spike secret get %s'
        """.formatted(DB))).contains("first-password");
  }

  @Test
  @Order(5)
  void podReceivesSyncedSecretAndItsRotation() {
    assertThat(runSection("Use a synced Secret")).endsWith("first-password\n");

    runSection("Rotate a secret");

    awaitPassword("second-password");
    assertThat(shell.run("kubectl -n web get secrets -o name")).isEqualTo("secret/db\n");
  }

  @Test
  @Order(6)
  void rollingUpgradeFailsNoWriteAndKeepsEnoughUnsealShardsAvailable() throws Exception {
    List<String> before = podIds(SERVERS);
    shell.run(
        """
            kubectl -n spike apply -f - <<END
            {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: shard-watch}, spec: {podSelector: {},
              ingress: [{from: [{podSelector: {}}], ports: [{port: 8601}]}], egress: [{to: [{podSelector: {}}], ports: [{port: 8601}]}]}}
            END""");
    load = PodLoad.start(shell, directory);
    load.awaitOutput(PodLoad.STARTED);
    // A rollout mostly waits, so the next test's releases start meanwhile.
    dedicatedReleases = installDedicatedReleases();

    runSection("Upgrade");

    load.send("stop");
    String result = load.awaitOutput(PodLoad.STOPPED);
    System.out.print(result);
    assertThat(result).contains("shards: fewest 2, lost 3, now 3,", "to the nodes: failed [],",
        "through the Service: failed [],");
    assertThat(podIds(SERVERS)).hasSize(6).doesNotContainAnyElementsOf(before);
  }

  /** Two single-node releases, acme and globex, that share a CA. They request little CPU, so that they do not slow the rollout. */
  private Shell.Script installDedicatedReleases() {
    return shell.start(
        """
            install() {
              helm install "$1" deploy/helm/spike --namespace spike-dedicated --create-namespace "${@:2}" \
                --set-string image.repository="$REPOSITORY",image.tag="$TAG" --set tenancy.mode=dedicated,tenancy.tenant="$1" \
                --set nexus.replicas=1,nexus.persistence.enabled=false,keeper.replicas=1,keeper.threshold=1 \
                --set nexus.minReadySeconds=0,keeper.minReadySeconds=0,networkPolicy.enabled=false \
                --set={nexus,keeper,bootstrap,pilot}.resources.requests.cpu=10m
            }
            install acme
            install globex --set identity.selfSigned.existingSecret=acme-ca
            for workload in statefulset/{acme,globex}-nexus deployment/{acme,globex}-pilot; do
              kubectl -n spike-dedicated rollout status $workload --timeout=11m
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
    List<String> before = podIds(NEXUS);

    shell.run("kubectl -n spike delete pod -l " + NEXUS);

    awaitNodes("unsealed");
    assertThat(podIds(NEXUS)).hasSize(3).doesNotContainAnyElementsOf(before);
    assertThat(load.finish()).contains(PodLoad.VERIFIED);
  }

  @Test
  @Order(9)
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "restarts every server again: part of scripts/nightly.sh")
  void recoveryShardsUnsealAfterTotalOutage() {
    shell.run("""
        kubectl -n spike scale statefulset/spike-nexus --replicas=0
        kubectl -n spike delete pod --now -l '%s'
        kubectl -n spike scale statefulset/spike-nexus --replicas=3
        """.formatted(SERVERS));
    awaitNodes("sealed");

    runNotes("create job spike-restore");

    awaitNodes("unsealed");
  }

  @Test
  @Order(10)
  void syncedSecretSurvivesOutagesAndFollowsRotations() {
    shell.run("spike secret put " + DB + " password=third");

    // The event for this rotation, in Base64, shows that the watch has lasted until now.
    List<String> events = secretEvents.awaitOutput(" dGhpcmQ=\n").lines().toList();
    String secret = events.getFirst().split(" ", -1)[2];
    assertThat(events.getFirst()).startsWith("ADDED db ");
    assertThat(events.subList(1, events.size()))
        .allSatisfy(event -> assertThat(event).matches("MODIFIED db " + secret + " \\S+"));
    awaitPassword("third");
  }

  @Test
  @Order(11)
  void helmUninstallSucceeds() {
    assertThat(runSection("Uninstall")).contains("release \"spike\" uninstalled");
  }

  /** Runs the shell blocks below a heading of the page. */
  private String runSection(String heading) {
    String section = Stream.of(page.split("(?m)^## ")).filter(text -> text.startsWith(heading + "\n")).findFirst()
        .orElseThrow();
    return shell.run(BLOCK.matcher(section).results().map(block -> block.group(1)).collect(joining()));
  }

  /** Runs the paragraph of the release's notes that contains {@code command}. */
  private void runNotes(String command) {
    shell.run(Stream.of(shell.run("helm get notes spike -n spike").split("\n\n")).filter(text -> text.contains(command))
        .findFirst().orElseThrow());
  }

  private List<String> podIds(String selector) {
    return List.of(
        shell.run("kubectl -n spike get pods -l '" + selector + "' -o jsonpath='{.items[*].metadata.uid}'").split(" "));
  }

  private void awaitNodes(String seal) {
    // Asking Kubernetes first is cheaper than starting the CLI many times.
    eventually().untilAsserted(() -> assertThat(
        shell.run("kubectl -n spike get pods -l " + NEXUS + " -o jsonpath='{..containerStatuses[0].started}'"))
        .isEqualTo("true true true"));
    eventually().untilAsserted(() -> assertThat(shell.run("spike status || true").lines())
        .filteredOn(line -> line.matches("spike-nexus-\\d .* " + seal + " .*")).hasSize(3));
  }

  /** Right after a rollout, kubectl can still select the old pod. */
  private void awaitPassword(String password) {
    eventually()
        .untilAsserted(() -> assertThat(shell.run("kubectl -n web exec deployment/storefront -- printenv PASSWORD"))
            .isEqualTo(password + "\n"));
  }

  private static ConditionFactory eventually() {
    return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(4));
  }

  private void printPods() {
    System.out.println(shell.run("""
        set +e
        for namespace in %s; do
          kubectl -n $namespace get pods -o wide
          kubectl -n $namespace get events --field-selector type=Warning
          for pod in $(kubectl -n $namespace get pods -o name); do
            echo "--- $namespace $pod"
            kubectl -n $namespace logs $pod --all-containers --ignore-errors | grep -v '"audit":' | tail -40
          done
        done
        true
        """.formatted(NAMESPACES)));
  }
}
