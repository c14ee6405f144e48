package io.spike.sync;

import static io.spike.testkit.DocumentedMetrics.SYNC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.SecretLocation;
import io.spike.sync.SyncFixture.Replica;
import io.spike.sync.SyncFixture.Store;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The controller of an installed release, while namespaces, versions and the store itself come and go. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class SyncLifecycleIT {

  private static final String VALUES = "sync.rollout=true,sync.bindings.web=acme,sync.bindings.later=acme";
  private static final String SELECTOR = "spike.ist/sync=true";
  private static final String WITH_SELECTOR = VALUES + ",sync.namespaceSelector=" + SELECTOR;
  private static final String BINDINGS = "web=acme,later=acme";
  private static final String ROLE = "spiffe://spike.ist/spike/pilot/role/";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  @TempDir
  static Path directory;
  private static SyncFixture fixture;
  private static Replica controller;
  private static Map<String, String> superuser;

  @BeforeAll
  static void start() throws Exception {
    fixture = new SyncFixture(directory);
    fixture.start();
    superuser = fixture.store.cluster().environment();
    fixture.createNamespace("web");
    fixture.createNamespace("later");
    fixture.helm("install", "old", WITH_SELECTOR, "--create-namespace");
    for (String tenant : List.of("acme", "globex")) {
      put(fixture.store, path(tenant, "web", "initial"), "0");
      fixture.spike.putPolicy(new PutPolicyRequest("sync-" + tenant, "^spiffe://spike\\.ist/spike/sync$",
          "^tenants/" + tenant + "/clusters/prod/.*$", List.of("read"), OptionalLong.empty()));
    }
    controller = startController();
    awaitValue("web", "initial", "0");
  }

  /** Nothing may depend on the periodic search. */
  private static Replica startController() throws Exception {
    return fixture.startInstalled("old", fixture.store, "--bindings", BINDINGS, "--namespace-selector", SELECTOR,
        "--resync-interval", "1h");
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      System.out.print(fixture.logs());
    } finally {
      fixture.stop();
    }
  }

  @Test
  void deletedNamespaceDoesNotBlockUpgradeAndRecovers() throws Exception {
    put(fixture.store, path("acme", "later", "db"), "1");
    awaitValue("later", "db", "1");
    fixture.deleteNamespace("later");
    assertThat(fixture.helm("upgrade", "old", WITH_SELECTOR)).contains("has no Role in them: later\n");
    await(() -> assertThat(controller.metric(failing("later", "KubernetesError"))).isPositive());

    fixture.createNamespace("later");
    assertThat(fixture.helm("upgrade", "old", WITH_SELECTOR)).doesNotContain("has no Role");
    awaitValue("later", "db", "1");
  }

  @Test
  void labeledNamespaceGetsOnlySecretsThatNameIt() throws Exception {
    put(fixture.store, path("globex", "shop", "db"), "own");
    put(fixture.store, path("globex", "other", "private"), "other");
    put(fixture.store, path("globex", "", "unlisted"), "global");
    put(fixture.store, path("globex", "", "listed"), "global", Map.of("spike.ist/namespaces", "a, shop"));
    addSelectedNamespace("shop", "globex");
    awaitValue("shop", "db", "own");
    awaitValue("shop", "listed", "global");

    put(fixture.store, path("globex", "intruder", "marker"), "1");
    addSelectedNamespace("intruder", "globex");
    awaitValue("intruder", "marker", "1");
    NamespaceBindings bindings = NamespaceBindings.none("prod").withLabeled("intruder", "globex");
    for (String name : List.of("db", "private", "unlisted", "listed")) {
      assertThat(reconciler(fixture.store, "old").reconcile(new SecretRef("intruder", name), bindings).retry())
          .isFalse();
      assertThat(secret("intruder", name).get()).isNull();
    }
    // A forged copy neither gets the value nor reveals which names exist.
    for (String name : List.of("unlisted", "absent")) {
      fixture.kubernetes.resource(new SecretBuilder().withNewMetadata().withNamespace("intruder").withName(name)
          .withLabels(format("old").ownerLabels()).withAnnotations(Map.of("spike.ist/source", path("globex", "", name)))
          .endMetadata().build()).create();
      awaitEvent("intruder", name, "SourceMissing", "no global secret of this name lists the namespace");
      assertThat(secret("intruder", name).require().getData()).isEmpty();
    }

    Map<String, String> annotations = secret("shop", "listed").require().getMetadata().getAnnotations();
    put(fixture.store, path("globex", "", "listed"), "changed", Map.of("spike.ist/namespaces", "a"));
    await(() -> assertThat(secret("shop", "listed").get()).isNull());

    // After a restore to before the namespace was listed, the copy is later than its source.
    annotations.put("spike.ist/revision",
        annotations.getOrDefault("spike.ist/revision", "").replaceFirst("@.*",
            "@" + Instant.now().plusSeconds(60)));
    fixture.kubernetes.resource(new SecretBuilder().withNewMetadata().withNamespace("shop").withName("listed")
        .withLabels(format("old").ownerLabels()).withAnnotations(annotations).endMetadata().build()).create();
    reconciler(fixture.store, "old").reconcile(new SecretRef("shop", "listed"),
        NamespaceBindings.none("prod").withLabeled("shop", "globex"));
    assertThat(secret("shop", "listed").get()).isNotNull();
    awaitEvent("shop", "listed", "SourceOlder", "as after a restore");
    secret("shop", "listed").delete();

    put(fixture.store, path("acme", "shop", "db"), "acme");
    label("shop", "acme");
    awaitValue("shop", "db", "acme");
    fixture.deleteNamespace("shop");
    await(() -> assertThat(controller.get("/metrics")).doesNotContain("spike_sync_secrets{namespace=\"shop\"}"));
    addSelectedNamespace("shop", "acme");
    awaitValue("shop", "db", "acme");
  }

  @Test
  void secretThatSomeoneCopiedOrStrippedIsKept() {
    Map.of("renamed", Map.of("spike.ist/source", path("acme", "web", "initial")), "stripped", Map.<String, String>of())
        .forEach((name, annotations) -> {
          fixture.kubernetes.resource(new SecretBuilder().withNewMetadata().withNamespace("web").withName(name)
              .withLabels(format("old").ownerLabels()).withAnnotations(annotations).endMetadata().build()).create();
          reconcile(reconciler(fixture.store, "old"), name);
          assertThat(secret("web", name).get()).as(name).isNotNull();
          awaitEvent("web", name, "SourceMissing", "so it is kept");
          secret("web", name).delete();
        });
  }

  @Test
  void labelsOfOwnNamespaceAreIgnored() {
    label("old", "acme");
    await(() -> assertThat(fixture.logs()).contains("ignoring the labels of namespace old"));
  }

  @Test
  void deleteDoesNotRollOutRetiredVersion() throws Exception {
    String path = path("acme", "web", "rotated");
    put(fixture.store, path, "retired");
    put(fixture.store, path, "current");
    awaitValue("web", "rotated", "current");

    cli("secret", "delete", path);
    await(() -> assertThat(secret("web", "rotated").get()).isNull());
    cli("secret", "rollback", path, "-v", "1");
    awaitValue("web", "rotated", "retired");

    cli("secret", "metadata", "put", path, "--annotation", "spike.ist/secret-type=kubernetes.io/tls");
    await(() -> assertThat(controller.metric(failing("web", "InvalidSource"))).isPositive());
    // Only while a Secret is failing does the controller have all of its metrics.
    await(() -> SYNC.assertExportedIn(controller.get("/metrics")));
    assertThat(Spike.root().resolve("deploy/monitoring/alerts.yml")).content().contains("(spike_sync_failing_secrets{");
    cli("secret", "delete", path);
    await(() -> assertThat(secret("web", "rotated").get()).isNull());
  }

  @Test
  void writerIsWarnedOfInvalidData() {
    String path = path("acme", "unbound", "tls");
    assertThat(cli("secret", "put", path, "tls.key=k")).contains("--type kubernetes");
    assertThat(cli("secret", "metadata", "put", path, "--type", "kubernetes", "--annotation",
        "spike.ist/secret-type=kubernetes.io/tls")).contains("will not be copied", "requires the key tls.crt");
    assertThat(cli("secret", "patch", path, "tls.crt=c")).contains("does not hold a PEM certificate");
    assertThat(cli("secret", "put", path, "tls.crt=c")).contains("requires the key tls.key");
    assertThat(cli("secret", "copy", path, path + "2")).contains(path + "2: this version will not be copied");
  }

  @Test
  void copyFromAnotherStoreIsNotClaimed() {
    put(fixture.store, path("acme", "web", "foreign"), "1");
    Secret copy = new SecretBuilder().withNewMetadata().withNamespace("web").withName("foreign")
        .withLabels(format("other").ownerLabels())
        .withAnnotations(Map.of("spike.ist/source", path("acme", "web", "foreign"), "spike.ist/cluster-id", "0123"))
        .endMetadata().build();
    awaitValue("web", "foreign", "1");
    // The controller can write its copy once more between this call's read and its write.
    Secret foreign = Awaitility.await().pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> e instanceof KubernetesClientException failure && failure.getCode() == 409)
        .until(() -> fixture.kubernetes.resource(copy).unlock().update(), Objects::nonNull);
    awaitEvent("web", "foreign", "NameConflict", "or copied from its store");
    fixture.spike.delete(path("acme", "web", "foreign"), List.of(1L));
    reconcile(reconciler(fixture.store, "old"), "foreign");
    assertThat(secret("web", "foreign").get()).isEqualTo(foreign);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void restoredStoreTakesOverOnceOldControllerHasStopped() throws Exception {
    for (String name : List.of("same", "legacy", "newer", "retired")) {
      put(fixture.store, path("acme", "web", name), "backed-up");
      awaitValue("web", name, "backed-up");
    }
    put(fixture.store, path("acme", "single", "only"), "backed-up");
    addSelectedNamespace("single", "acme");
    awaitValue("single", "only", "backed-up");
    Store restored = restoreBackup("restored");
    assertDeletedSecretStaysDeleted(restored, "web", "retired");
    assertDeletedSecretStaysDeleted(restored, "single", "only");
    put(fixture.store, path("acme", "web", "newer"), "after-backup");
    awaitValue("web", "newer", "after-backup");
    put(restored, path("acme", "web", "same"), "restored");

    Reconciler rival = reconciler(restored, "new");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(reconcile(rival, "same").retry()).isTrue();
      await(() -> assertThat(CopyFormat.claim(secret("web", "same").require())).isNull());
    }
    assertThat(CopyFormat.owner(awaitValue("web", "same", "backed-up"))).isEqualTo("old.spike-sync");
    awaitEvent("web", "same", "NameConflict", "belongs to the controller old.spike-sync");

    controller.process().destroy();
    controller.process().waitFor();
    // Earlier versions did not record the store.
    secret("web", "legacy").patch(MERGE, "{\"metadata\":{\"annotations\":{\"spike.ist/cluster-id\":null}}}");
    fixture.helm("install", "new", VALUES + ",sync.rbac=cluster", "--create-namespace");
    controller = fixture.startInstalled("new", restored, "--bindings", BINDINGS, "--takeover-delay", "1s");
    awaitValue("web", "same", "restored");
    awaitValue("web", "retired", "backed-up");
    Reconciler successor = reconciler(restored, "new");
    await(() -> assertThat(
        successor.reconcile(new SecretRef("single", "only"), NamespaceBindings.parse("prod", "single=acme")).retry())
        .isFalse());
    assertThat(secrets("single")).extracting(each -> each.getMetadata().getName()).containsExactly("only");
    awaitEvent("web", "legacy", "Adopted", "old.spike-sync");
    put(restored, path("acme", "web", "legacy"), "restored");
    assertThat(awaitValue("web", "legacy", "restored").getMetadata().getAnnotations())
        .containsKey("spike.ist/cluster-id").doesNotContainKeys("sync.spike.ist/claim", "spike.ist/copied-annotations");
    awaitEvent("web", "newer", "SourceOlder", "later version");
    awaitValue("web", "newer", "after-backup");
    put(restored, path("acme", "web", "newer"), "restored");
    awaitValue("web", "newer", "restored");

    // The old store returns, and deletes its secret.
    fixture.spike.delete(path("acme", "web", "same"), List.of(1L));
    assertThat(reconcile(reconciler(fixture.store, "old"), "same").retry()).isTrue();
    await(() -> assertThat(CopyFormat.claim(secret("web", "same").require())).isNull());
    assertThat(CopyFormat.owner(awaitValue("web", "same", "restored"))).isEqualTo("new.spike-sync");
  }

  private static void assertDeletedSecretStaysDeleted(Store restored, String namespace, String name) {
    fixture.spike.delete(path("acme", namespace, name), List.of(1L));
    await(
        () -> assertThat(secrets(namespace)).isNotEmpty().noneMatch(each -> each.getMetadata().getName().equals(name)));
    Reconciler rival = reconciler(restored, "new");
    for (int attempt = 0; attempt < 3; attempt++) {
      rival.reconcile(new SecretRef(namespace, name), NamespaceBindings.parse("prod", namespace + "=acme"));
      assertThat(secret(namespace, name).get()).isNull();
      await(() -> assertThat(secrets(namespace)).allMatch(each -> CopyFormat.claim(each) == null));
    }
    awaitEvent(namespace, name, "OtherInstallation", "old.spike-sync");
  }

  @Test
  void rehearsalNeitherCreatesNorClaimsSecrets() throws Exception {
    put(fixture.store, path("acme", "web", "rehearsed"), "1");
    put(fixture.store, path("acme", "unsynced", "db"), "1");
    fixture.createNamespace("unsynced");
    Store rehearsal = restoreBackup("rehearsal", "--rehearsal");
    Secret before = awaitValue("web", "rehearsed", "1");

    Reconciler rival = reconciler(rehearsal, "drill");
    reconcile(rival, "rehearsed");
    rival.reconcile(new SecretRef("unsynced", "db"), NamespaceBindings.parse("prod", "unsynced=acme"));
    assertThat(secrets("unsynced")).isEmpty();
    // With the chart's SPIFFE ID, it is the server that stops the controller.
    fixture.helm("install", "drill", "sync.bindings.unsynced=acme", "--create-namespace");
    Replica drill = fixture.startInstalled("drill", rehearsal, "--bindings", "unsynced=acme");
    await(() -> assertThat(drill.metric(failing("unsynced", "Rehearsal"))).isOne());
    drill.process().destroy();

    assertThat(secret("web", "rehearsed").get()).isEqualTo(before);
    assertThat(secrets("unsynced")).isEmpty();
  }

  private static List<Secret> secrets(String namespace) {
    return fixture.kubernetes.secrets().inNamespace(namespace).list().getItems();
  }

  private static Store restoreBackup(String name, String... flags) throws Exception {
    String backup = directory.resolve(name + ".backup").toString();
    Path shards = directory.resolve(name + "-shards");
    Spike.run(superuser, "operator", "backup", "save", backup).orFail();
    InProcessCli.runAs(fixture.store.cluster(), ROLE + "recover", "operator", "recover", "--dir", shards.toString())
        .orFail();
    Store restored = fixture.startStore(name, "--empty");
    restored.cluster()
        .spikeAs(ROLE + "restore",
            Stream.concat(Stream.of("operator", "backup", "restore", backup), Stream.of(flags)).toArray(String[]::new))
        .orFail();
    Process restore = Spike
        .command("dev", "as", "--data-dir", restored.cluster().directory().toString(), ROLE + "restore",
            "--", Spike.root().resolve("spike").toString(), "operator", "restore")
        .redirectInput(shards.resolve("spike.recovery.1.txt").toFile()).redirectErrorStream(true).start();
    String output = new String(restore.getInputStream().readAllBytes(), UTF_8);
    assertThat(restore.waitFor()).as(output).isZero();
    await(() -> restored.spike().readMetadata(path("acme", "web", "initial")));
    return restored;
  }

  /** Returns the notices. */
  private static String cli(String... arguments) {
    return InProcessCli.run(superuser, arguments).orFail().err();
  }

  private static CopyFormat format(String namespace) {
    return new CopyFormat(namespace, "spike-sync", MetadataAllowlist.parse("*"));
  }

  /** Another leader of the release in this namespace, which the test advances step by step. */
  private static Reconciler reconciler(Store store, String namespace) {
    SyncMetrics metrics = new SyncMetrics(Instant::now);
    return new Reconciler(new SourceReader(store.spike(), metrics), new SecretCopies(fixture.kubernetes, metrics),
        format(namespace), null, new ProblemReporter(fixture.kubernetes, metrics), Duration.ZERO);
  }

  private static WorkQueue.Result reconcile(Reconciler reconciler, String name) {
    return reconciler.reconcile(new SecretRef("web", name), NamespaceBindings.parse("prod", BINDINGS));
  }

  private static void addSelectedNamespace(String namespace, String tenant) throws Exception {
    fixture.createNamespace(namespace);
    fixture.bindClusterRole("old", namespace);
    label(namespace, tenant);
  }

  private static void label(String namespace, String tenant) {
    fixture.kubernetes.namespaces().withName(namespace).patch(MERGE,
        "{\"metadata\":{\"labels\":{\"spike.ist/sync\":\"true\",\"spike.ist/tenant\":\"" + tenant + "\"}}}");
  }

  private static String path(String tenant, String namespace, String name) {
    return new SecretLocation(tenant, "prod", namespace, name).path();
  }

  private static void put(Store store, String path, String value) {
    put(store, path, value, Map.of());
  }

  private static void put(Store store, String path, String value, Map<String, String> annotations) {
    store.spike().call(SecretEndpoints.WRITE_TYPED,
        new WriteTypedRequest(path, new SecretAttributes(SecretType.KUBERNETES, "", Map.of(), annotations, null, null),
            ("{\"key\":\"" + value + "\"}").getBytes(UTF_8), "", null, null));
  }

  private static Resource<Secret> secret(String namespace, String name) {
    return fixture.kubernetes.secrets().inNamespace(namespace).withName(name);
  }

  private static String failing(String namespace, String reason) {
    return "failing_secrets{namespace=\"" + namespace + "\",reason=\"" + reason + "\"}";
  }

  private static void await(ThrowingRunnable assertion) {
    Awaitility.await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(100))
        .ignoreExceptions().failFast(() -> !controller.process().isAlive()).untilAsserted(assertion);
  }

  private static Secret awaitValue(String namespace, String name, String value) {
    await(() -> assertThat(secret(namespace, name).require().getData()).containsEntry("key",
        Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    return secret(namespace, name).require();
  }

  private static void awaitEvent(String namespace, String name, String reason, String text) {
    await(() -> assertThat(fixture.kubernetes.v1().events().inNamespace(namespace).list().getItems())
        .filteredOn(event -> event.getInvolvedObject().getName().equals(name) && event.getReason().equals(reason))
        .extracting(Event::getMessage).anyMatch(message -> message.contains(text)));
  }
}
