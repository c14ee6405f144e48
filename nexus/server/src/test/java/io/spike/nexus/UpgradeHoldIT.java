package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Routes;
import io.spike.api.UpgradeCheckResponse;
import io.spike.api.UpgradeStatus;
import io.spike.api.wire.Codecs;
import io.spike.nexus.access.Scope;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hold, the checks and finalization. The scenario upgrade-held of what-happens-when.sh uses a real release. */
@Tag("faults")
class UpgradeHoldIT {

  private static final String READER = "spiffe://spike.ist/reader";
  private static final String SECRET = "{\"path\":\"db\",\"values\":{\"k\":\"v\"}}";

  @TempDir
  private Path directory = Path.of("");

  @Test
  void oneMemberHoldsLevelUntilFinalized() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 3, FeatureLevel.FLOOR)) {
      cluster.upgrade(0, true);
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      assertNotFinalized(admin, "nexus-2 is not upgraded");
      cluster.upgrade(1, false);
      cluster.upgrade(2, false);
      admin.post(Routes.OPERATOR_TRANSFER, "{\"node\":\"nexus-2\"}");
      awaitState(admin, UpgradeStatus.HELD);
      assertThat(admin.get(Routes.CLUSTER).body()).contains("\"featureLevel\":" + FeatureLevel.FLOOR,
          "\"state\":\"held\"");
      assertThat(admin.post(Routes.SECRETS, SECRET).status()).isEqualTo(200);
      assertThat(cluster.client(0, "spiffe://spike.ist/spike/pilot/role/auditor").post(Routes.UPGRADE_FINALIZE, "{}")
          .status()).isEqualTo(401);

      cluster.stop(2);
      awaitState(admin, UpgradeStatus.IN_PROGRESS);
      assertNotFinalized(admin, "nexus-3 is unreachable");
      assertThat(check(admin)).containsExactly("not-checked /nexus-3");
      cluster.restart(2);
      cluster.awaitServing();
      awaitState(admin, UpgradeStatus.HELD);

      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        Callable<String> request = () -> admin.post(Routes.UPGRADE_FINALIZE, "{}").body();
        for (Future<String> response : threads.invokeAll(Collections.nCopies(4, request))) {
          assertThat(response.get()).contains("\"featureLevel\":" + FeatureLevel.NEWEST);
        }
      }
      assertThat(admin.post(Routes.AUDIT_QUERY, "{\"operation\":\"feature level raised\"}").body())
          .contains(TestCluster.SUPERUSER);
    }
  }

  @Test
  void newClusterStartsAtNewestLevel() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(directory, 3, Map.of("SPIKE_UPGRADE_HOLD", "true"))) {
      cluster.stop(cluster.follower());
      cluster.bootstrap(false).run();
      cluster.awaitServing();
      assertThat(cluster.client(cluster.leader(), TestCluster.SUPERUSER).get(Routes.UPGRADE).body())
          .contains("\"featureLevel\":" + FeatureLevel.NEWEST);
    }
  }

  @Test
  void mixedClusterBelowFloorIsRefusedUntilEarlierNodesStop() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 3, FeatureLevel.FLOOR - 1)) {
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post(Routes.SECRETS, SECRET).status()).isEqualTo(200);
      cluster.restartOnNewestRelease(0, true);
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      awaitRefusal(admin, "nexus-2, nexus-3", "stop all nodes");
      assertNotFinalized(admin, "stop all nodes");

      // The hold does not apply, and neither does the third node, which stays down.
      cluster.stop(2);
      cluster.upgrade(1, true);
      assertThat(admin.post(Routes.SECRETS + "?action=get", "{\"path\":\"db\"}").body()).contains("\"k\":\"v\"");
      assertThat(admin.get(Routes.UPGRADE).body()).contains("\"featureLevel\":" + FeatureLevel.FLOOR);
    }
  }

  @Test
  void lostMemberCanBeRemovedBelowFloor() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 3, 4)) {
      changeTenant(cluster.client(0, TestCluster.SUPERUSER), "", "acme");
      storePolicy(cluster, "acme", "keys", "^tenants/acme/a/secret-id:web$");
      cluster.restartOnNewestRelease(0, false);
      cluster.restartOnNewestRelease(1, false);
      cluster.stop(2);
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      awaitRefusal(admin, "spike operator upgrade finalize --force");

      await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
        RawHttps.Response removed = admin.post(Routes.CLUSTER_MEMBERS + "?action=remove", "{\"node\":\"nexus-3\"}");
        assertThat(removed.status()).as(removed.header("X-Spike-Message")).isEqualTo(200);
      });

      assertThat(admin.get(Routes.UPGRADE).body()).contains("\"featureLevel\":4").doesNotContain("nexus-3");
    }
  }

  @Test
  void widenedAccessNeedsConfirmationBelowFloor() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, 4)) {
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      changeTenant(admin, "", "acme");
      storePolicy(cluster, "acme", "keys", "^tenants/acme/a/secret-id:web$");
      storeUnsafeIssuer(cluster);
      cluster.restartOnNewestRelease(0, false);

      awaitRefusal(admin, "spike operator upgrade finalize --force");
      for (String path : List.of("/v1/secret/data/db", "/v1/no-mount/data/db")) {
        assertThat(admin.get(path).status()).as(path).isEqualTo(503);
      }
      assertThat(admin.get(Routes.HEALTH).status()).isEqualTo(503);
      assertThat(admin.get(Routes.CLUSTER).body()).contains("no-serving-node", "finalize --force");
      assertThat(check(admin)).contains("policy-gains-access acme/keys");
      assertNotFinalized(admin, "spike operator upgrade check");

      // The confirmation does not cover the unsafe issuer, which can be repaired only now.
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(admin.post(Routes.UPGRADE_FINALIZE, "{\"force\":true,\"level\":" + FeatureLevel.FLOOR + "}").body())
            .contains("\"featureLevel\":" + FeatureLevel.FLOOR, "unsafe setting");
      }
      admin.post(Routes.ISSUERS + "?action=delete", "{\"name\":\"pods\"}");
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
    }
  }

  private static void awaitRefusal(RawHttps admin, String... message) {
    await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
      RawHttps.Response refused = admin.post(Routes.SECRETS + "?action=get", "{\"path\":\"db\"}");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("X-Spike-Reason")).isEqualTo("upgrade-pending");
      assertThat(refused.header("X-Spike-Message")).contains(message);
    });
  }

  @Test
  void checkCoversEveryTenantOnEveryPage() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.NEWEST)) {
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      List<String> expected = new ArrayList<>();
      for (int tenant = 1; tenant <= 102; tenant++) {
        changeTenant(admin, "", "t" + tenant);
        storeEscapingPolicy(cluster, "t" + tenant);
        expected.add("policy-outside-scope t" + tenant + "/escape");
        // A page has 100 tenants.
        if (tenant >= 98) {
          assertThat(check(admin)).isEqualTo(expected);
        }
      }
      changeTenant(admin, "?action=suspend", "t1");
      changeTenant(admin, "?action=seal", "t2");
      expected.set(1, "not-checked t2/");
      // After a restart, no tenant is loaded.
      cluster.upgrade(0, true);
      assertThat(check(cluster.client(0, TestCluster.SUPERUSER))).isEqualTo(expected);
    }
  }

  @Test
  void upgradeDeletesPoliciesThatEscapeTheirScope() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.NEWEST - 1)) {
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      for (String tenant : List.of("open", "suspended", "sealed")) {
        changeTenant(admin, "", tenant);
        storeEscapingPolicy(cluster, tenant);
        storePolicy(cluster, tenant, "inside", "^tenants/" + tenant + "/a/.*$");
        for (String path : List.of("a/key", "y{00}a/key")) {
          admin.post(Routes.SECRETS, "{\"path\":\"tenants/" + tenant + "/" + path + "\",\"values\":{\"k\":\"v\"}}");
        }
        assertThat(canRead(cluster, tenant + "/y{00}a/key")).isTrue();
      }
      changeTenant(admin, "?action=suspend", "suspended");
      changeTenant(admin, "?action=seal", "sealed");

      cluster.upgrade(0, false);

      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
      RawHttps upgraded = cluster.client(0, TestCluster.SUPERUSER);
      await().untilAsserted(() -> assertThat(check(upgraded)).containsExactly("not-checked sealed/"));
      changeTenant(upgraded, "?action=resume", "suspended");
      changeTenant(upgraded, "?action=unseal", "sealed");
      for (String tenant : List.of("open", "suspended", "sealed")) {
        await().until(() -> canRead(cluster, tenant + "/a/key") && !canRead(cluster, tenant + "/y{00}a/key"));
      }
    }
  }

  @Test
  void unsafeSystemSettingHoldsLevelUntilRepaired() throws Exception {
    try (TestCluster cluster = upgradeWithUnsafeIssuer()) {
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      assertNotFinalized(admin, "spike operator upgrade check");
      assertThat(admin.get(Routes.CLUSTER).body()).contains("upgrade-not-finalized", "spike operator upgrade check");

      admin.post(Routes.ISSUERS + "?action=delete", "{\"name\":\"pods\"}");

      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
    }
  }

  @Test
  void forcedFinalizationAcceptsUnsafeSystemSetting() throws Exception {
    try (TestCluster cluster = upgradeWithUnsafeIssuer()) {
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post(Routes.UPGRADE_FINALIZE, "{\"force\":true}").body())
          .contains("\"featureLevel\":" + FeatureLevel.NEWEST);
    }
  }

  /** Without the hold, and from below the floor, which the issuer does not keep the cluster from reaching. */
  private TestCluster upgradeWithUnsafeIssuer() throws Exception {
    TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.FLOOR - 1);
    storeUnsafeIssuer(cluster);
    cluster.upgrade(0, false);
    awaitState(cluster.client(0, TestCluster.SUPERUSER), UpgradeStatus.HELD);
    return cluster;
  }

  /** Its default role is an import's copy of a role that has been deleted. */
  private static void storeUnsafeIssuer(TestCluster cluster) throws Exception {
    new AuditCaller(cluster, TestCluster.SUPERUSER).ok(Routes.ISSUERS, new TestIssuer().definition("", "pods",
        "{'name':'default','spiffeId':'spiffe://spike.ist/vault/pods/web/{/kubernetes.io/namespace}'}"));
  }

  private static boolean canRead(TestCluster cluster, String path) throws IOException {
    return cluster.client(0, READER).post(Routes.SECRETS + "?action=get", "{\"path\":\"tenants/" + path + "\"}")
        .status() == 200;
  }

  private static void changeTenant(RawHttps admin, String query, String name) throws IOException {
    assertThat(admin.post("/v1/tenants" + query, "{\"name\":\"" + name + "\"}").status()).isEqualTo(200);
  }

  /** Bypasses the API, which rejects what release 7814bfe accepted from a scope's pilot. */
  private static void storeEscapingPolicy(TestCluster cluster, String tenant) throws Exception {
    storePolicy(cluster, tenant, "escape", "^tenants/" + tenant + "/y{00}a/.*$");
  }

  /** As the pilot of the folder a/. */
  private static void storePolicy(TestCluster cluster, String tenant, String name, String pattern) throws Exception {
    EventStore store = cluster.leaderStore();
    PolicyText text = new PolicyText("^spiffe://spike\\.ist/reader$", pattern, List.of(Permission.READ),
        PatternForm.FULL);
    Caller pilot = new Caller("spiffe://a/pilot", new Scope("tenants/" + tenant + "/a", false).toString(), "");
    new LogWriter(store, cluster.node(0).raft()::submit, Instant::now).write(tenant + name,
        List.of(Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()), text.encode())),
        Instant.now().plus(TestCluster.TIMEOUT),
        _ -> new LogWriter.Authorized(store.tenants().number(tenant).orElseThrow(), pilot));
  }

  private static List<String> check(RawHttps admin) throws Exception {
    List<String> findings = new ArrayList<>();
    int cursor = 0;
    do {
      RawHttps.Response response = admin.post(Routes.UPGRADE_CHECK, "{\"cursor\":" + cursor + "}");
      assertThat(response.status()).isEqualTo(200);
      UpgradeCheckResponse page = Codecs.of(UpgradeCheckResponse.class).decode(response.bytes());
      page.findings().forEach(finding -> findings.add(finding.rule() + " " + finding.tenant() + "/" + finding.name()));
      cursor = page.next();
    } while (cursor != 0);
    return findings;
  }

  private static void assertNotFinalized(RawHttps admin, String cause) throws IOException {
    RawHttps.Response response = admin.post(Routes.UPGRADE_FINALIZE, "{}");
    assertThat(response.status()).isEqualTo(409);
    assertThat(response.header("X-Spike-Message")).contains(cause);
  }

  private static void awaitState(RawHttps admin, String state) {
    TestCluster.await("the upgrade is " + state, () -> {
      try {
        return admin.get(Routes.UPGRADE).body().contains("\"state\":\"" + state + "\"");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
