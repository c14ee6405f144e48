package io.spike.chaos.kubernetes;

import static io.spike.chaos.kubernetes.Pods.DB;
import static io.spike.chaos.kubernetes.Pods.NEXUS;
import static io.spike.chaos.kubernetes.Pods.RELEASE;
import static io.spike.chaos.kubernetes.Pods.SERVERS;
import static io.spike.chaos.kubernetes.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the procedures of docs/operations/runbooks.md and docs/operations/outage.md on real pods. Each test installs its own release. */
@Tag("kubernetes")
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "part of scripts/nightly.sh")
@SuppressWarnings("NullAway.Init")
class RunbooksIT {

  private static final String ON_TERMINAL = "python3 -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) != 0)' ";

  private Pods pods;
  private long start;

  @RegisterExtension
  final AfterTestExecutionCallback report = context -> {
    System.out.printf("kubernetes: %s took %d s%n", context.getRequiredTestMethod().getName(),
        Duration.ofNanos(System.nanoTime() - start).toSeconds());
    if (context.getExecutionException().isPresent()) {
      pods.printLogs();
    }
  };

  @BeforeEach
  void connect(@TempDir Path directory) throws Exception {
    pods = new Pods(directory);
    start = System.nanoTime();
  }

  @AfterEach
  void cleanUp() {
    if (pods != null) {
      pods.close();
    }
  }

  @Test
  void sealerUnsealsAfterAllPodsAreDeleted() throws Exception {
    pods.run("""
        kubectl create namespace spike
        openssl rand -base64 32 > key
        kubectl -n spike create secret generic spike-sealer --from-file=key
        """);
    installWithoutExport("keeper: {sealer: {keySecret: {name: spike-sealer}}}");
    pods.run("helm test spike -n spike");
    SteadyWriter writer = SteadyWriter.start(pods);

    pods.deleteAll();

    pods.awaitNodes(3, "unsealed");
    writer.stopAndVerify();
    assertThat(pods.run("kubectl -n spike get pods -l '" + SERVERS + "' -o jsonpath='{..lastState.terminated.reason}'"))
        .doesNotContain("OOMKilled");

    // A Keeper that restarts with a key that it cannot use gets its shard from Nexus, but cannot save it.
    pods.run("""
        kubectl -n spike patch secret/spike-sealer -p '{"stringData": {"key": "not a key"}}'
        kubectl -n spike delete pod spike-keeper-0
        """);
    eventually().until(() -> pods.run("spike status || true").lines()
        .anyMatch(line -> line.matches("spike-keeper-0 +holds-shard +failed.*")));
    assertThat(pods.run("! helm test spike -n spike --logs")).contains("Failed", "saved");
  }

  @Test
  void rotationControllersRotateRequestedSecret() throws Exception {
    install("rotator: {enabled: true}");
    pods.run("""
        spike policy create --name rotator --permissions read,write,execute \\
          --spiffeid-pattern '^spiffe://[^/]+/spike/rotator$' --path-pattern '^tenants/acme/.*$'
        spike tenant create acme
        spike secret put tenants/acme/session password=first
        spike secret rotation set tenants/acme/session --key password --every 30d
        spike secret rotate tenants/acme/session
        """);

    assertThat(pods.run("spike secret get tenants/acme/session password")).containsPattern("(?m)^\\w{32}$");
    assertThat(pods.run("spike secret rotation get tenants/acme/session")).contains("(version 2)");
  }

  @Test
  void scalingFromThreeToFiveAndBackRestartsNoOtherPod() throws Exception {
    pods.run("kubectl create namespace web");
    install(sync("web: acme"));
    SteadyWriter writer = SteadyWriter.start(pods);
    List<String> others = runningContainers();

    runbook("Scale Nexus");
    awaitVoters(5);
    pods.run("spike operator transfer spike-nexus-4");
    pods.run(runbookCommands("Scale Nexus").replace("replicas=5", "replicas=3"));

    awaitVoters(3);
    assertNoPreStopHookFailed();
    assertThat(runningContainers()).containsExactlyInAnyOrderElementsOf(others);
    writer.stopAndVerify();
    assertThat(writer.failures()).isEmpty();
    assertThat(pods.run("spike audit query --kind MemberChanged")).contains("spike-nexus-3 joins",
        "spike-nexus-4 joins",
        "spike-nexus-3 leaves", "spike-nexus-4 leaves");
    // The command fails if a removed node took access records with it.
    pods.run("spike audit who-read steady/0");
  }

  /** As under Argo CD, the chart cannot see the cluster, so it can refuse nothing. */
  @Test
  void offlineRenderingScalesDownSafelyWhileNodeIsDown() throws Exception {
    writeValues("");
    pods.run("kubectl create namespace spike");
    apply(3);
    pods.awaitNodes(3, "unsealed");
    assertThat(apply(3)).doesNotContain("created");
    assertThat(pods.run("kubectl -n spike get pods -o name")).doesNotContain("spike-test");
    runbook("Save the recovery shards");
    SteadyWriter writer = SteadyWriter.start(pods);

    // The only node that is meant to stay is down, so the other two must keep the quorum.
    pods.run("kubectl -n spike create quota no-pods --hard=pods=0; kubectl -n spike delete pod spike-nexus-0");
    apply(1);
    awaitStatus("scaling from 3 to 1 nodes is waiting");
    writer.awaitProgress();
    pods.run("kubectl -n spike delete quota no-pods; kubectl -n spike annotate statefulset/spike-nexus retry=now");
    awaitVoters(1);
    writer.awaitProgress();

    // Two of the new pods have old volumes. The change is reverted as soon as it has begun.
    apply(5);
    eventually().until(() -> voters().size() > 1);
    apply(1);
    awaitVoters(1);
    apply(3);
    awaitVoters(3);

    stopNexus();
    pods.run("kubectl -n spike scale statefulset/spike-nexus --replicas=3");
    awaitVoters(3);
    writer.stopAndVerify();
  }

  @Test
  void quorumRunbookRecoversEverythingAfterTwoVolumesAreLost() throws Exception {
    install("");
    SteadyWriter writer = SteadyWriter.start(pods);
    // Only the leader is sure to have every acknowledged write at the moment when the others stop.
    pods.run("""
        spike operator transfer spike-nexus-2
        kubectl -n spike patch statefulset/spike-nexus -p '{"spec": {"replicas": 1, "ordinals": {"start": 2}}}'
        kubectl -n spike wait pod/spike-nexus-{0,1} --for=delete --timeout=5m
        kubectl -n spike patch statefulset/spike-nexus -p '{"spec": {"replicas": 0, "ordinals": null}}'
        """);
    awaitNoNexusPods();

    // The worst order: the empty pods elect a leader before the survivor starts.
    pods.run(
        "kubectl -n spike delete pvc data-spike-nexus-{0,1}; kubectl -n spike scale statefulset/spike-nexus --replicas=2");
    eventually().untilAsserted(() -> assertThat(pods.run("kubectl -n spike logs spike-nexus-0")).contains("leader is"));
    pods.run("kubectl -n spike scale statefulset/spike-nexus --replicas=3");
    awaitStatus("no quorum can form");

    assertThat(pods.run(Pods.outageCommand("Recover from quorum loss")))
        .contains("data-spike-nexus-2: the Raft log ends", "has recovered");

    awaitVoters(3);
    writer.stopAndVerify();
    assertThat(pods.run("kubectl -n spike exec spike-nexus-2 -- ls /data")).isEqualTo("nexus\n");
    // The plugin has scaled the StatefulSet, which must not make this a conflict.
    pods.run("helm upgrade spike deploy/helm/spike -n spike --reset-then-reuse-values --set nexus.replicas=4");
  }

  @Test
  void quorumRunbookUsesTargetUnlessToldToIgnoreIt() throws Exception {
    MinioPod minio = installWithBucket();
    SteadyWriter writer = SteadyWriter.start(pods);
    // The survivor stops first, so only the target has the later writes.
    pods.run("""
        kubectl -n spike scale statefulset/spike-nexus --replicas=2
        kubectl -n spike wait pod/spike-nexus-2 --for=delete --timeout=5m
        """);
    writer.awaitProgress();
    writer.stop();
    awaitStatus("no later changes");
    stopNexus();
    pods.run("kubectl -n spike delete pvc data-spike-nexus-{0,1}");
    String recover = Pods.outageCommand("Recover from quorum loss");

    minio.setReachable(false);
    assertThat(pods.run("! " + recover.replace("survivor.", "refused."))).contains("no data was changed",
        "--survivor-only");
    minio.setReachable(true);
    assertThat(pods.run(recover)).contains("using the target", "has recovered");
    writer.verify("spike", writer.acknowledged());

    stopNexus();
    minio.setReachable(false);
    assertThat(pods.run(recover.replace("survivor.", "--survivor-only alone."))).contains("has recovered");
    writer.verify("spike", writer.acknowledged());
  }

  @Test
  void moveToAnotherNamespaceLosesNoAcknowledgedWrite() throws Exception {
    installWithBucket().prepareNamespace("spike2");
    SteadyWriter writer = SteadyWriter.start(pods);
    List<String> steps = Pods.commands("operations/runbooks.md", "Move to another namespace").lines().toList();
    assertThat(steps).hasSize(4);

    assertThat(pods.run(steps.get(0))).contains("restore --from-target");
    pods.run("spike audit key > audit.key");
    assertThat(pods.run(runbookCommands("Restore from the backup target").replace("--from-target",
        "--dry-run --from " + MinioPod.URL))).contains("REACHES", "A restore would reach");
    writer.awaitProgress();
    String position = Pattern.compile("restore --from-target --final (\\S+)")
        .matcher(pods.run(steps.get(1) + " --yes")).results().findFirst().orElseThrow().group(1);
    assertThat(pods.run("! " + steps.get(2).replace("1.4711", "1.1 --yes"))).contains("frozen at " + position);
    Shell.Script restore = pods.shell.start(ON_TERMINAL + steps.get(2).replace("1.4711", position));
    restore.awaitOutput("Continue?");
    restore.send("y");
    assertThat(restore.finish()).contains("downloading the backup", "No write is lost", "ready to use")
        .doesNotContain(pods.run("cat shards/spike.recovery.1.txt").strip());
    pods.run(steps.get(3));

    writer.stop();
    assertThat(writer.failures()).anyMatch(failure -> failure.contains("frozen"));
    writer.verify("spike2", writer.acknowledged());
    pods.run("kubectl spike -n spike2 secret put moved value=after");
    assertThat(pods.run("""
        kubectl -n spike2 delete secret/bucket
        kubectl spike -n spike2 unseal shards/spike.recovery.1.txt
        """)).as("unsealing does not need the target").containsAnyOf("already unsealed", "ready to use");
  }

  @Test
  void restoreIntoAnotherNamespaceKeepsSyncing() throws Exception {
    pods.run("kubectl create namespace web; kubectl create namespace later");
    install(sync("web: acme, later: acme"));
    pods.run(Pods.commands("getting-started/kubernetes.md", "Give a pod a secret"));
    String secretId = secretId();
    pods.run(
        "kubectl delete namespace later; helm upgrade spike deploy/helm/spike -n spike --reset-then-reuse-values --wait");
    SteadyWriter writer = SteadyWriter.start(pods);
    List<String> beforeBackup = writer.acknowledged();
    runbook("Save a backup");
    writer.stop();
    String printGeneration = "kubectl -n web get deployment/storefront -o jsonpath='{.metadata.generation}'";
    String generation = pods.run(printGeneration);

    assertThat(runbook("Restore a backup")).contains("kubectl spike -n spike2 --release spike restore")
        .doesNotContain("SAVE");

    writer.verify("spike2", beforeBackup);
    eventually().untilAsserted(
        () -> assertThat(pods.run("kubectl -n web get secrets -o name -l spike.ist/owner=spike2.spike-sync"))
            .isEqualTo("secret/db\n"));
    assertThat(pods.run(printGeneration)).as("the takeover restarts no pod").isEqualTo(generation);
    pods.run("kubectl spike -n spike2 secret put " + DB + " password=after-restore");
    pods.awaitPassword("after-restore");
    assertThat(secretId()).isEqualTo(secretId);
  }

  @Test
  void rehearsalWaitsForKeepersAndRecreatesNoSecret() throws Exception {
    pods.run("""
        kubectl create namespace web
        kubectl create namespace spike
        openssl rand -base64 32 > key
        kubectl -n spike create secret generic spike-sealer --from-file=key
        """);
    install("keeper: {sealer: {keySecret: {name: spike-sealer}}}\n" + sync("web: acme"));
    pods.run(Pods.commands("getting-started/kubernetes.md", "Give a pod a secret"));
    runbook("Save a backup");
    pods.run("spike secret delete " + DB + " --all");
    String printSecrets = "kubectl -n web get secrets -o jsonpath='{.items[*].metadata.name} {.items[*].metadata.resourceVersion}'";
    eventually().until(() -> pods.run(printSecrets).matches("spike-sync-marker-\\w+ \\d+\\s*"));
    String secrets = pods.run(printSecrets);

    List<String> steps = runbookCommands("Rehearse a restore").lines().toList();
    assertThat(pods.run(steps.get(0))).contains("restore --rehearsal");
    assertThat(pods.run("! " + steps.get(1).replace(" restore ", " --timeout 5 restore ") + " 2>&1"))
        .contains("waiting for the Keeper pods").doesNotContain("restored");
    pods.run("kubectl -n spike2 create secret generic spike-sealer --from-file=key");
    assertThat(pods.run(steps.get(1))).contains("ready to use");
    assertThat(pods.run(steps.get(2))).contains("REHEARSAL");

    assertThat(pods.run("kubectl spike -n spike2 secret get " + DB)).contains("password");
    // With a self-signed CA, the controller has the SPIFFE ID of production's, and so its grant. It must change nothing.
    eventually().untilAsserted(
        () -> assertThat(pods.run("kubectl -n spike2 logs deployment/spike-sync")).contains("restored as a rehearsal"));
    assertThat(pods.run(printSecrets)).isEqualTo(secrets);
    runbook("End a rehearsal");
    pods.run("spike secret put " + DB + " password=after-rehearsal");
    pods.awaitPassword("after-rehearsal");
  }

  @Test
  void releaseWithoutPilotIsReinstalledOverKeptVolumes() throws Exception {
    install("pilot: {enabled: false, onDemand: true}");
    assertThat(runbook("Run a superuser command")).contains("unsealed");
    pods.run("spike secret put kept value=before");
    runbook("Save a backup");
    pods.run("helm uninstall spike -n spike --wait");
    eventually().until(() -> pods.run("kubectl -n spike get pods -o name").isEmpty());

    assertThat(runbook("Reinstall over kept volumes")).contains("volumes of an earlier one", "is now restored");

    pods.awaitNodes(3, "unsealed");
    assertThat(pods.run("spike secret get kept")).contains("before");
    assertThat(pods.run("kubectl -n spike get jobs -o name")).doesNotContain("pilot", "restore");
  }

  @Test
  void recoveryShardsUnsealAfterTotalOutage() throws Exception {
    install("");
    pods.deleteAll();
    pods.awaitNodes(3, "sealed");

    pods.run(Pods.outageCommand("Sealed cluster"));

    pods.awaitNodes(3, "unsealed");
  }

  @Test
  void selfSignedIdentitiesRenewAndExpiredPodsAreNotReady() throws Exception {
    pods.run("kubectl create namespace web");
    install("identity: {selfSigned: {ttl: 80s}}\n" + sync("web: acme"));
    SteadyWriter writer = SteadyWriter.start(pods);
    List<String> containers = runningContainers();

    // A certificate that looks new is not renewed. By its expiry, all others must have been renewed.
    eventually().untilAsserted(() -> {
      // The times are set repeatedly, because a renewal that has already started replaces the file.
      setCertificateTimes("tomorrow");
      assertThat(unreadyPods()).hasSize(3).contains("spike-nexus-1", "spike-keeper-1");
    });
    writer.awaitProgress();

    setCertificateTimes("yesterday");
    eventually().untilAsserted(() -> assertThat(unreadyPods()).isEmpty());
    assertThat(runningContainers()).containsExactlyInAnyOrderElementsOf(containers);
    writer.stopAndVerify();
  }

  private void setCertificateTimes(String day) {
    pods.run("""
        for pod in spike-nexus-1 spike-keeper-1 deploy/spike-sync; do
          kubectl -n spike exec $pod -c renew-svid -- touch -d %s /run/spike/svid/tls.crt
        done
        """.formatted(day));
  }

  @Test
  @EnabledIfEnvironmentVariable(named = "SPIKE_TEST_RELEASE", matches = ".+", disabledReason = "only scripts/kubernetes.sh loads the released image")
  void releasedChartUpgradesAndThenScales() throws Exception {
    writeValues("");
    pods.run("""
        helm install spike "$SPIKE_TEST_RELEASE/deploy/helm/spike" -n spike --create-namespace --wait --timeout 10m \\
          -f values.yaml --set image.tag=released
        """);
    runbook("Save the recovery shards");
    pods.run("spike secret put kept value=before");
    String ca = "kubectl -n spike get secret/spike-ca configmap/spike-bundle -o jsonpath='{..metadata.uid}'";
    String caIds = pods.run(ca);
    String upgrade = "helm upgrade spike deploy/helm/spike -n spike --reset-then-reuse-values --wait --timeout 10m";

    pods.run(upgrade + " --set-string image.tag=$TAG");
    pods.run(upgrade + " --set nexus.replicas=2");

    awaitVoters(2);
    assertNoPreStopHookFailed();
    assertThat(pods.run(ca)).isEqualTo(caIds);
    assertThat(pods.run("spike secret get kept")).contains("before");
  }

  /** A node that exits too early always fails its hook, but only sometimes leaves its pod Terminating. */
  private void assertNoPreStopHookFailed() {
    assertThat(pods.run("kubectl -n spike get events -o jsonpath='{.items[*].reason}'")).contains("Killing")
        .doesNotContain("FailedPreStopHook");
  }

  private static String sync(String bindings) {
    return "sync: {enabled: true, replicas: 1, cluster: prod, rollout: true, bindings: {" + bindings + "}}";
  }

  private void writeValues(String more) {
    pods.run("""
        cat > values.yaml <<END
        image: {repository: "$REPOSITORY", tag: "$TAG"}
        nexus: {minReadySeconds: 0}
        %s
        END
        """.formatted(more));
  }

  private void install(String values) throws IOException {
    installWithoutExport(values);
    runbook("Save the recovery shards");
  }

  private void installWithoutExport(String values) {
    writeValues(values);
    pods.run("helm install spike deploy/helm/spike -n spike --create-namespace -f values.yaml --wait --timeout 10m");
  }

  private MinioPod installWithBucket() throws Exception {
    MinioPod minio = MinioPod.start(pods);
    minio.prepareNamespace("spike");
    install(MinioPod.VALUES);
    awaitStatus("no later changes");
    return minio;
  }

  private void stopNexus() {
    pods.run("kubectl -n spike scale statefulset/spike-nexus --replicas=0");
    awaitNoNexusPods();
  }

  private String apply(int replicas) {
    return pods.run("helm template spike deploy/helm/spike -n spike -f values.yaml --set nexus.replicas=" + replicas
        + " | kubectl apply -f -");
  }

  private String runbook(String heading) throws IOException {
    return pods.run(runbookCommands(heading));
  }

  private static String runbookCommands(String heading) throws IOException {
    String commands = Pods.commands("operations/runbooks.md", heading);
    assertThat(Pods.countCommands(commands)).as(commands).isBetween(1L, 3L);
    return commands;
  }

  private List<String> voters() {
    return pods.run("spike operator members list || true").lines().filter(line -> line.matches("\\S+ +voter .*"))
        .map(line -> line.substring(0, line.indexOf(' '))).toList();
  }

  private void awaitVoters(int count) {
    pods.awaitNodes(count, "unsealed");
    eventually().untilAsserted(() -> assertThat(voters())
        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, count).mapToObj(i -> "spike-nexus-" + i).toList()));
  }

  private void awaitStatus(String text) {
    eventually()
        .untilAsserted(() -> assertThat(pods.run("spike status || true").replaceAll("\\s+", " ")).contains(text));
  }

  private void awaitNoNexusPods() {
    eventually().until(() -> pods.run("kubectl -n spike get pods -o name -l " + NEXUS).isEmpty());
  }

  private List<String> runningContainers() {
    return List.of(pods
        .run("kubectl -n spike get pods -l '" + RELEASE
            + ",!job-name' -o jsonpath='{..containerStatuses[0].containerID}'")
        .split(" "));
  }

  private List<String> unreadyPods() {
    return pods.run("kubectl -n spike get pods -l '" + RELEASE + ",!job-name' --no-headers").lines()
        .filter(line -> !line.matches("\\S+ +(\\d)/\\1 .*")).map(line -> line.substring(0, line.indexOf(' '))).toList();
  }

  private String secretId() {
    return pods.run("kubectl -n web get secret/db -o jsonpath='{.metadata.uid}'");
  }
}
