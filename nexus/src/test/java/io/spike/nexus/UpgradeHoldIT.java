package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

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

  private static final int OLD_LEVEL = 4;
  private static final String NEWER_POLICY = """
      {"name":"p","spiffeidPattern":"^spiffe://a/b$","pathPattern":"^a$","permissions":["metadata"]}""";

  @TempDir
  private Path directory = Path.of("");

  @Test
  void oneMemberHoldsLevelUntilFinalized() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 3, OLD_LEVEL)) {
      cluster.upgrade(0, true);
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      assertNotFinalized(admin, "nexus-2 is not upgraded");
      cluster.upgrade(1, false);
      cluster.upgrade(2, false);
      admin.post(Routes.OPERATOR_TRANSFER, "{\"node\":\"nexus-2\"}");
      awaitState(admin, UpgradeStatus.HELD);
      assertThat(admin.get(Routes.CLUSTER).body()).contains("\"featureLevel\":" + OLD_LEVEL, "\"state\":\"held\"");
      RawHttps.Response refused = admin.post("/v1/acl/policy", NEWER_POLICY);
      assertThat(refused.header("X-Spike-Reason")).isEqualTo("upgrade-pending");
      assertThat(refused.header("X-Spike-Message")).contains("requires level 5", "spike operator upgrade");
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
      assertThat(cluster.client(2, TestCluster.SUPERUSER).post("/v1/acl/policy", NEWER_POLICY).status()).isEqualTo(200);
      assertThat(admin.post(Routes.AUDIT_QUERY, "{\"operation\":\"feature level raised\"}").body())
          .contains(TestCluster.SUPERUSER);
    }
  }

  @Test
  void newClusterIgnoresHoldAfterRestart() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(directory, 3, Map.of("SPIKE_UPGRADE_HOLD", "true"))) {
      cluster.stop(cluster.follower());
      cluster.bootstrap(false).run();
      cluster.awaitServing();
      cluster.awaitFeatureLevel(FeatureLevel.FIRST);
      cluster.running().forEach(cluster::stop);
      for (int node = 0; node < 3; node++) {
        cluster.restart(node);
      }
      cluster.awaitServing();
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
    }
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

  private static void changeTenant(RawHttps admin, String query, String name) throws IOException {
    assertThat(admin.post("/v1/tenants" + query, "{\"name\":\"" + name + "\"}").status()).isEqualTo(200);
  }

  /** Bypasses the API, which rejects what release 7814bfe accepted from a scope's pilot. */
  private static void storeEscapingPolicy(TestCluster cluster, String tenant) throws Exception {
    EventStore store = cluster.leaderStore();
    PolicyText text = new PolicyText("^spiffe://a/b$", "^tenants/" + tenant + "/y{00}a/.*$", List.of(Permission.READ),
        PatternForm.FULL);
    Caller pilot = new Caller("spiffe://a/pilot", new Scope("tenants/" + tenant + "/a", false).toString(), "");
    new LogWriter(store, cluster.node(0).raft()::submit, Instant::now).write(tenant,
        List.of(Mutation.of("escape", new PolicyCommand.WritePolicy(OptionalLong.empty()), text.encode())),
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
