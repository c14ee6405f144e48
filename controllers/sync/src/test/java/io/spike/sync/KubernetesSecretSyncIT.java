package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.spike.api.GrantAccessRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.kubernetes.KubernetesNames;
import io.spike.api.secret.SecretLocation;
import io.spike.client.CallOptions;
import io.spike.sync.SyncFixture.Replica;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike sync} between a real cluster and a real Kubernetes API server. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class KubernetesSecretSyncIT {

  private static final List<String> TENANTS = List.of("acme", "suspended", "sealed", "erased", "forbidden");
  private static final String BINDINGS = "web=acme,shop=acme,late=acme,suspended=suspended,sealed=sealed,erased=erased,forbidden=forbidden,"
      + "unknown=unknown,expiring=expiring";
  /** Every value starts with this. */
  private static final String MARKER = "hunter";
  private static final int LAST = Integer.MAX_VALUE;

  @TempDir
  static Path directory;
  private static SyncFixture fixture;
  private static Replica leader;
  private static Replica standby;

  @BeforeAll
  static void start() throws Exception {
    fixture = new SyncFixture(directory);
    fixture.start();
    for (String namespace : List.of("web", "shop", "suspended", "sealed", "erased", "forbidden", "unknown",
        "expiring")) {
      fixture.createNamespace(namespace);
    }
    fixture.grant(true, "web", "suspended", "sealed", "erased", "forbidden", "unknown", "expiring");
    fixture.grant(false, "shop");
    leader = fixture.startReplica("first", BINDINGS);
    for (String tenant : TENANTS) {
      put(path(tenant, tenant.equals("acme") ? "web" : tenant, "initial"), "hunter0");
      allow(tenant);
    }
    allow("unknown");
    awaitValue("web", "initial", "hunter0");
    standby = fixture.startReplica("second", BINDINGS);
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
  void syncedSecretTracksSourceAndKeepsLabelsAddedByOthers() throws Exception {
    String path = path("acme", "web", "db");
    put(path, "{\"key\":\"hunter1\",\"port\":5432,\"blob\":\"AP8=\"}", attributes(
        Map.of("app", "shop", "app.kubernetes.io/old", "x", "owner", "helm", "spike.ist/owner", "other",
            "app.kubernetes.io/managed-by", "Helm"),
        Map.of("app.kubernetes.io/note", "a", "replicator.example/replicate-to", "*",
            "spike.ist/base64-keys", "blob", "spike.ist/source", "forged")));
    Secret copy = awaitValue("web", "db", "hunter1");
    assertThat(copy.getData()).containsEntry("port", base64("5432")).containsEntry("blob", "AP8=");
    assertThat(copy.getMetadata().getLabels()).isEqualTo(
        Map.of("app", "shop", "app.kubernetes.io/old", "x", "spike.ist/owner", "spike.spike-sync",
            "app.kubernetes.io/managed-by", "spike-sync"));
    assertThat(copy.getMetadata().getAnnotations()).containsEntry("app.kubernetes.io/note", "a")
        .containsEntry("spike.ist/source", path).doesNotContainKey("replicator.example/replicate-to");

    patch("web", "db", "{\"metadata\":{\"labels\":{\"added\":\"y\"},\"annotations\":{\"added\":\"y\"}}}");
    put(path, "{\"key\":\"hunter2\"}", attributes(Map.of("app", "cart"), Map.of()));
    copy = awaitValue("web", "db", "hunter2");
    assertThat(copy.getData()).containsOnlyKeys("key");
    assertThat(copy.getMetadata().getLabels()).containsEntry("app", "cart").containsEntry("added", "y")
        .doesNotContainKey("app.kubernetes.io/old");
    assertThat(copy.getMetadata().getAnnotations()).containsEntry("added", "y")
        .doesNotContainKey("app.kubernetes.io/note");

    patch("web", "db", "{\"immutable\":true,\"stringData\":{\"key\":\"edited\"}}");
    awaitValue("web", "db", "hunter2");
    secret("web", "db").delete();
    awaitValue("web", "db", "hunter2");

    put(path, null, SecretAttributes.NONE);
    awaitAbsent("web", "db");
  }

  @Test
  void namespaceSecretOverridesClusterWideSecretOfSameTenant() throws Exception {
    put(path("forbidden", "web", "shared"), "hunter-foreign");
    put(path("acme", "", "shared"), "hunter-global");
    awaitValue("web", "shared", "hunter-global");
    put(path("acme", "web", "shared"), "hunter-own");
    awaitValue("web", "shared", "hunter-own");
    awaitValue("shop", "shared", "hunter-global");
    assertThat(secret("forbidden", "shared").get()).isNull();

    fixture.spike.delete(path("acme", "web", "shared"), List.of(1L));
    awaitValue("web", "shared", "hunter-global");
    fixture.spike.destroy(path("acme", "", "shared"), List.of(1L));
    awaitAbsent("web", "shared");
    awaitAbsent("shop", "shared");
  }

  @Test
  void syncedSecretIsKeptIfStoreHasNoRecordOfItsSource() {
    Secret own = create("web", "lost", "spike.spike-sync", path("acme", "web", "lost"));
    Secret global = create("web", "lost-global", "spike.spike-sync", path("acme", "", "lost-global"));
    put(path("acme", "", "lost"), "hunter-global");
    awaitEvent("web", "lost", "SourceMissing", "no record");
    awaitEvent("web", "lost-global", "SourceMissing", "no record");
    assertThat(reconcile("web", "lost").retry()).isTrue();
    assertThat(secret("web", "lost").get()).isEqualTo(own);
    assertThat(secret("web", "lost-global").get()).isEqualTo(global);

    put(path("acme", "web", "lost"), "hunter-restored");
    awaitValue("web", "lost", "hunter-restored");
  }

  @Test
  void copiesOfPreviousTenantAreReplacedOrDeleted() {
    create("web", "rebound", "spike.spike-sync", path("previous", "web", "rebound"));
    create("web", "left-behind", "spike.spike-sync", path("previous", "web", "left-behind"));
    put(path("acme", "web", "rebound"), "hunter1");

    awaitValue("web", "rebound", "hunter1");
    awaitAbsent("web", "left-behind");
  }

  @Test
  void copyOfOtherClusterNameIsKeptUntilReplaced() {
    Secret copy = create("web", "renamed", "spike.spike-sync",
        path("acme", "web", "renamed").replace("/prod/", "/earlier/"));
    awaitEvent("web", "renamed", "SourceMissing", "sync.cluster");
    assertThat(secret("web", "renamed").get()).isEqualTo(copy);

    put(path("acme", "web", "renamed"), "hunter1");
    awaitValue("web", "renamed", "hunter1");
  }

  @Test
  void deletingClusterWideSourceRemovesSecretDespiteInvalidNamespaceOverride() {
    put(path("acme", "", "shadowed"), "hunter-global");
    awaitValue("web", "shadowed", "hunter-global");
    put(path("acme", "web", "shadowed"), json("hunter-own"), ofType("helm.sh/release.v1"));
    awaitEvent("web", "shadowed", "InvalidSource", "is not allowed");
    awaitValue("web", "shadowed", "hunter-global");
    fixture.spike.delete(path("acme", "", "shadowed"), List.of(1L));
    awaitAbsent("web", "shadowed");
    // Otherwise the next leader reads it, and a later test counts its reads.
    fixture.spike.delete(path("acme", "web", "shadowed"), List.of(1L));
  }

  @Test
  void failedWorkloadRestartNeitherBlocksNorRepeatsOtherRestarts() {
    List<String> secrets = List.of("short", "long".repeat(60));
    assertThat(secrets).map(Rollouts::annotation).allMatch(KubernetesNames::isLabelKey);
    List<HasMetadata> workloads = List.of(workload("unknown", "Deployment", "a", "short", true),
        workload("unknown", "Deployment", "b", "short", true), workload("unknown", "DaemonSet", "c", "short", true));
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    workloads.forEach(workload -> fixture.kubernetes.resource(workload).patch(merge,
        "{\"spec\":{\"template\":{\"spec\":{\"volumes\":[{\"name\":\"v\",\"secret\":{\"secretName\":\"short\"}},"
            + "{\"name\":\"w\",\"secret\":{\"secretName\":\"" + secrets.getLast() + "\"}}]}}}}"));
    // Annotations are limited to 256 KiB, so the first workload has no room for another.
    fixture.kubernetes.resource(workloads.getFirst()).patch(merge,
        "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"a\":\"" + "x".repeat(256 * 1024 - 1) + "\"}}}}}");

    Rollouts rollouts = new Rollouts(fixture.kubernetes, new SyncMetrics(Instant::now));
    for (int attempt = 0; attempt < 2; attempt++) {
      for (String name : secrets) {
        assertThatThrownBy(() -> rollouts.restartConsumers(new SecretRef("unknown", name), "1"))
            .isInstanceOfSatisfying(KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(422));
      }
    }
    assertThat(workloads).extracting(KubernetesSecretSyncIT::generation).containsExactly(3L, 4L, 4L);
  }

  @Test
  void namespaceCreatedLaterReceivesItsSecrets() throws Exception {
    put(path("acme", "late", "db"), "hunter1");
    awaitFailing("late", "KubernetesError");
    fixture.createNamespace("late");
    fixture.grant(true, "late");
    awaitValue("late", "db", "hunter1");
  }

  @Test
  void secretTypeChangeRecreatesSecretUnlessTypeIsInvalidOrForbidden() throws Exception {
    String path = path("acme", "web", "typed");
    put(path, "hunter1");
    String uid = awaitValue("web", "typed", "hunter1").getMetadata().getUid();

    put(path, "{\".dockerconfigjson\":\"hunter2\"}", ofType("kubernetes.io/dockerconfigjson"));
    awaitEvent("web", "typed", "InvalidSource", ".dockerconfigjson must hold a JSON object");
    put(path, null, attributes(Map.of(),
        Map.of("spike.ist/secret-type", "kubernetes.io/service-account-token", "kubernetes.io/service-account.name",
            "default")));
    awaitEvent("web", "typed", "InvalidSource", "is not allowed");
    assertThat(awaitValue("web", "typed", "hunter1").getMetadata().getUid()).isEqualTo(uid);

    put(path, "{\"key\":\"hunter3\",\"username\":\"u\"}", ofType("kubernetes.io/basic-auth"));
    assertThat(awaitValue("web", "typed", "hunter3").getType()).isEqualTo("kubernetes.io/basic-auth");
  }

  @Test
  void copyOfAnotherOwnerAndSourceIsNeverChanged() throws Exception {
    Secret foreign = create("web", "taken", "spike.other-release", path("globex", "web", "taken"));
    put(path("acme", "web", "taken"), "hunter1");
    awaitEvent("web", "taken", "NameConflict", "not owned");
    awaitFailing("web", "NameConflict");
    fixture.spike.delete(path("acme", "web", "taken"), List.of(1L));
    await(() -> assertThat(leader.metric(failing("web", "NameConflict"))).isZero());
    assertThat(secret("web", "taken").get()).isEqualTo(foreign);
  }

  @Test
  void deleteFailsIfSecretChangedSinceRead() {
    Secret read = create("web", "raced", "nobody", "");
    patch("web", "raced", "{\"stringData\":{\"key\":\"newer\"}}");
    SecretCopies copies = new SecretCopies(fixture.kubernetes, new SyncMetrics(Instant::now));
    assertThatThrownBy(() -> copies.delete(read)).isInstanceOfSatisfying(KubernetesClientException.class,
        e -> assertThat(e.getCode()).isEqualTo(409));
    assertThatThrownBy(() -> copies.update(read)).isInstanceOfSatisfying(KubernetesClientException.class,
        e -> assertThat(e.getCode()).isEqualTo(409));
  }

  @Test
  void syncedSecretExistsOnlyDuringValidityPeriodOfSource() {
    String path = path("acme", "web", "timed");
    Instant start = Instant.now().plusSeconds(1);
    put(path, json("hunter1"), new SecretAttributes(SecretType.KUBERNETES, "", Map.of(), Map.of(), start, null));
    awaitValue("web", "timed", "hunter1");
    assertThat(Instant.now()).isAfter(start);
    Instant end = Instant.now().plusSeconds(1);
    put(path, null, new SecretAttributes(SecretType.KUBERNETES, "", Map.of(), Map.of(), start, end));
    awaitAbsent("web", "timed");
    assertThat(Instant.now()).isAfter(end);
  }

  @Test
  void expiredGrantStopsUpdatesAndIsReported() throws Exception {
    String path = path("expiring", "expiring", "db");
    put(path, "hunter1");
    grantFor("expiring", 3600);
    awaitValue("expiring", "db", "hunter1");

    grantFor("expiring", 2);
    awaitFailing("expiring", "SourceUnavailable");
    put(path, "hunter2");
    put(path("acme", "web", "after-expiry"), "hunter1");
    awaitValue("web", "after-expiry", "hunter1");
    awaitValue("expiring", "db", "hunter1");
  }

  private static void grantFor(String tenant, long seconds) {
    fixture.spike.call(PolicyEndpoints.GRANT_LIMITED_ACCESS, new GrantAccessRequest("spiffe://spike.ist/spike/sync",
        "tenants/" + tenant + "/clusters/prod/", "reader", null, seconds, false));
  }

  @Test
  void unavailableTenantKeepsSyncedSecretsAndDoesNotStallOthers() throws Exception {
    List<String> unavailable = TENANTS.subList(1, TENANTS.size());
    unavailable.forEach(tenant -> awaitValue(tenant, "initial", "hunter0"));
    fixture.spike.tenants().suspend("suspended");
    fixture.spike.tenants().seal("sealed");
    fixture.spike.tenants().erase("erased");
    fixture.spike.deletePolicy("sync-forbidden", OptionalLong.empty());
    create("unknown", "initial", "spike.spike-sync", path("unknown", "unknown", "initial"));
    for (String tenant : unavailable) {
      patch(tenant, "initial", "{\"metadata\":{\"labels\":{\"touched\":\"yes\"}}}");
      awaitFailing(tenant, "SourceUnavailable");
      awaitValue(tenant, "initial", "hunter0");
    }
    awaitFailing("unknown", "SourceMissing");
    assertThat(secret("unknown", "initial").get()).isNotNull();
    put(path("acme", "web", "meanwhile"), "hunter1");
    awaitValue("web", "meanwhile", "hunter1");

    // No event reports a change that happens while the policy is missing.
    put(path("forbidden", "forbidden", "missed"), "hunter1");
    allow("forbidden");
    fixture.spike.tenants().resume("suspended");
    put(path("suspended", "suspended", "initial"), "hunter1");
    awaitValue("forbidden", "missed", "hunter1");
    awaitValue("suspended", "initial", "hunter1");
  }

  @Test
  void optedInWorkloadsRestartOnlyOnDataChange() {
    String path = path("acme", "web", "mounted");
    put(path, "hunter1");
    awaitSettled("web", "mounted", "hunter1");
    List<HasMetadata> consumers = List.of(workload("web", "Deployment", "a", "mounted", true),
        workload("web", "StatefulSet", "b", "mounted", true), workload("web", "DaemonSet", "c", "mounted", true));
    List<HasMetadata> others = List.of(workload("web", "Deployment", "d", "mounted", false),
        workload("web", "Deployment", "e", "other", true));

    put(path, json("hunter1"), attributes(Map.of("app", "metadata"), Map.of()));
    await(() -> assertThat(secret("web", "mounted").get().getMetadata().getLabels()).containsKey("app"));
    awaitSettled("web", "mounted", "hunter1");
    assertThat(consumers).extracting(KubernetesSecretSyncIT::generation).containsOnly(1L);

    put(path, "hunter2");
    awaitSettled("web", "mounted", "hunter2");
    assertThat(consumers).extracting(KubernetesSecretSyncIT::generation).containsOnly(2L);
    assertThat(others).extracting(KubernetesSecretSyncIT::generation).containsOnly(1L);
  }

  @Test
  @Order(LAST - 3)
  void standbyControllerTakesOverAndReadsOnlyChangedSecrets() throws Exception {
    for (String name : List.of("unchanged", "edited", "shrunk", "deleted")) {
      put(path("acme", "web", name), "hunter1");
      awaitSettled("web", name, "hunter1");
    }
    // Restarts fail in this namespace, so this one is still pending when the leader stops.
    HasMetadata consumer = workload("shop", "Deployment", "a", "pending", true);
    put(path("acme", "shop", "pending"), "hunter1");
    awaitValue("shop", "pending", "hunter1");
    await(() -> assertThat(standby.get("/ready")).contains("standby"));

    signal("STOP", standby);
    leader.process().destroy();
    leader.process().waitFor();
    assertThat(
        fixture.kubernetes.leases().inNamespace("spike").withName("spike-sync").get().getSpec()
            .getLeaseDurationSeconds())
        .as("fabric8 releases a Lease by shortening it").isOne();
    patch("web", "edited", "{\"stringData\":{\"key\":\"edited\"}}");
    patch("web", "shrunk", "{\"data\":{\"key\":null}}");
    fixture.spike.delete(path("acme", "web", "deleted"), List.of(1L));
    fixture.grant(true, "shop");
    signal("CONT", standby);
    leader = standby;

    awaitValue("web", "edited", "hunter1");
    awaitValue("web", "shrunk", "hunter1");
    awaitAbsent("web", "deleted");
    awaitSettled("shop", "pending", "hunter1");
    assertThat(generation(consumer)).isEqualTo(2);
    String searched = "last_search_timestamp_seconds{tenant=\"acme\"}";
    double first = leader.metric(searched);
    await(() -> assertThat(leader.metric(searched)).isGreaterThan(first));
    assertThat(leader.metric("value_reads_total")).isEqualTo(2);
  }

  @Test
  @Order(LAST - 2)
  void controllerThatLosesLeaseStopsSyncingUntilLeaseExpires() {
    Resource<?> lease = fixture.kubernetes.leases().inNamespace("spike").withName("spike-sync");
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    lease.patch(merge, "{\"spec\":{\"holderIdentity\":\"other\",\"leaseDurationSeconds\":3600}}");
    await(() -> assertThat(leader.metric("leader")).isZero());
    put(path("acme", "web", "leaderless"), "hunter1");
    assertThat(secret("web", "leaderless").get()).isNull();

    lease.patch(merge, "{\"spec\":{\"renewTime\":\"2000-01-01T00:00:00.000000Z\"}}");
    awaitValue("web", "leaderless", "hunter1");
  }

  @Test
  @Order(LAST - 1)
  void nothingIsDeletedWhileStoreIsSealed() {
    awaitSettled("web", "initial", "hunter0");
    Secret before = secret("web", "initial").require();
    fixture.spike.seal();
    assertThat(reconcile("web", "initial", Duration.ofMillis(300)).retry()).isTrue();
    assertThat(secret("web", "initial").get()).isEqualTo(before);
  }

  @Test
  @Order(LAST)
  void secretValuesNeverAppearInLogsMetricsEventsOrMetadata() throws Exception {
    String metadata = fixture.kubernetes.secrets().inAnyNamespace().list().getItems().stream().map(Secret::getMetadata)
        .toList().toString();
    assertThat(List.of(fixture.logs(), leader.get("/metrics"),
        fixture.kubernetes.v1().events().inAnyNamespace().list().toString(), metadata))
        .allSatisfy(text -> assertThat(text).contains("spike").doesNotContain(MARKER, base64(MARKER)));
  }

  private static WorkQueue.Result reconcile(String namespace, String name) {
    return reconcile(namespace, name, Duration.ofSeconds(15));
  }

  /** Reconciles once in this process, so that a test can assert that nothing has changed. */
  private static WorkQueue.Result reconcile(String namespace, String name, Duration deadline) {
    SyncMetrics metrics = new SyncMetrics(Instant::now);
    return new Reconciler(
        new SourceReader(fixture.spike.with(CallOptions.DEFAULT.withDeadline(deadline)), metrics),
        new SecretCopies(fixture.kubernetes, metrics),
        new CopyFormat("spike", "spike-sync", MetadataAllowlist.parse("*")), null,
        new ProblemReporter(fixture.kubernetes, metrics), Duration.ofMinutes(1))
        .reconcile(new SecretRef(namespace, name), NamespaceBindings.parse("prod", BINDINGS));
  }

  private static void signal(String signal, Replica replica) throws Exception {
    assertThat(new ProcessBuilder("kill", "-" + signal, Long.toString(replica.process().pid())).start().waitFor())
        .isZero();
  }

  private static String path(String tenant, String namespace, String name) {
    return new SecretLocation(tenant, "prod", namespace, name).path();
  }

  private static void allow(String tenant) {
    fixture.spike.putPolicy(new PutPolicyRequest("sync-" + tenant, "^spiffe://spike\\.ist/spike/sync$",
        "^tenants/" + tenant + "/clusters/prod/.*$",
        List.of("read"), OptionalLong.empty()));
  }

  private static SecretAttributes attributes(Map<String, String> labels, Map<String, String> annotations) {
    return new SecretAttributes(SecretType.KUBERNETES, "", labels, annotations, null, null);
  }

  private static SecretAttributes ofType(String type) {
    return attributes(Map.of(), Map.of("spike.ist/secret-type", type));
  }

  private static String json(String value) {
    return "{\"key\":\"" + value + "\"}";
  }

  private static void put(String path, String value) {
    put(path, json(value), attributes(Map.of(), Map.of()));
  }

  private static void put(String path, @Nullable String json, SecretAttributes attributes) {
    fixture.spike.call(SecretEndpoints.WRITE_TYPED,
        new WriteTypedRequest(path, attributes, json == null ? null : json.getBytes(UTF_8), "", null, null));
  }

  private static Resource<Secret> secret(String namespace, String name) {
    return fixture.kubernetes.secrets().inNamespace(namespace).withName(name);
  }

  private static Secret create(String namespace, String name, String owner, String source) {
    return fixture.kubernetes.resource(new SecretBuilder().withNewMetadata().withNamespace(namespace).withName(name)
        .withLabels(Map.of("app.kubernetes.io/managed-by", "spike-sync", "spike.ist/owner", owner))
        .withAnnotations(Map.of("spike.ist/source", source)).endMetadata().withStringData(Map.of("key", "existing"))
        .build()).create();
  }

  private static void patch(String namespace, String name, String json) {
    secret(namespace, name).patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  private static HasMetadata workload(String namespace, String kind, String name, String secret, boolean optIn) {
    String use = switch (kind) {
      case "Deployment" -> "containers: [{name: c, image: c, envFrom: [{secretRef: {name: %s}}]}]";
      case "StatefulSet" ->
        "containers: [{name: c, image: c, env: [{name: A, valueFrom: {secretKeyRef: {name: %s, key: key}}}]}]";
      default -> "containers: [{name: c, image: c}], volumes: [{name: v, secret: {secretName: %s}}]";
    };
    return fixture.kubernetes.resource("""
        apiVersion: apps/v1
        kind: %s
        metadata: {namespace: %s, name: %s, annotations: {spike.ist/restart-on-change: "%s"}}
        spec:
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {%s}}
        """.formatted(kind, namespace, name, optIn, use.replace("%s", secret))).create();
  }

  private static long generation(HasMetadata workload) {
    return fixture.kubernetes.resource(workload).get().getMetadata().getGeneration();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String failing(String namespace, String reason) {
    return "failing_secrets{namespace=\"" + namespace + "\",reason=\"" + reason + "\"}";
  }

  private static void await(ThrowingRunnable assertion) {
    Awaitility.await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(100))
        .ignoreExceptions()
        .failFast(() -> !leader.process().isAlive()).untilAsserted(assertion);
  }

  private static Secret awaitValue(String namespace, String name, String value) {
    await(() -> assertThat(secret(namespace, name).require().getData()).containsEntry("key", base64(value)));
    return secret(namespace, name).require();
  }

  private static void awaitSettled(String namespace, String name, String value) {
    awaitValue(namespace, name, value);
    await(() -> assertThat(secret(namespace, name).require().getMetadata().getAnnotations())
        .doesNotContainKey("spike.ist/restart-pending"));
  }

  private static void awaitAbsent(String namespace, String name) {
    await(() -> assertThat(secret(namespace, name).get()).isNull());
  }

  private static void awaitFailing(String namespace, String reason) {
    await(() -> assertThat(leader.metric(failing(namespace, reason))).isPositive());
  }

  private static void awaitEvent(String namespace, String name, String reason, String text) {
    await(() -> assertThat(fixture.kubernetes.v1().events().inNamespace(namespace).list().getItems())
        .filteredOn(event -> event.getInvolvedObject().getName().equals(name) && event.getReason().equals(reason))
        .extracting(Event::getMessage)
        .anyMatch(message -> message.contains(text)));
  }
}
