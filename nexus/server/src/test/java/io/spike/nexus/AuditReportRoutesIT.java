package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.DiffAnswer;
import io.spike.api.Difference;
import io.spike.api.SimulateAnswer;
import io.spike.api.WhyAnswer;
import io.spike.api.wire.ReportCodecs;
import io.spike.api.wire.SimulateCodecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The reports that are derived from the log: diff, why and simulate. */
@ExtendWith(SharedCluster.class)
class AuditReportRoutesIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String POLICIES = "/v1/acl/policy";
  private static final String WHY = "/v1/audit/why";
  private static final String DIFF = "/v1/audit/diff";
  /** The leader appends these at any time after another test has erased a tenant of the shared cluster. */
  private static final List<String> BACKGROUND_ERASURE = List.of("TenantKeysErased", "TenantPayloadsErased",
      "TenantErasureCertified");

  /** Returns the position of the write. */
  private static String write(TestCluster cluster, String target, String body) throws Exception {
    Response response = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post(target, body);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  private static String put(TestCluster cluster, String path) throws Exception {
    return write(cluster, SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"canary-reported\"}}");
  }

  private static String allow(TestCluster cluster, String name, String id, String path) throws Exception {
    return write(cluster, POLICIES, "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^" + id
        + "$\",\"pathPattern\":\"^" + path + "$\",\"permissions\":[\"read\"]}");
  }

  private static List<Difference> diff(TestCluster cluster, String caller, String from, String to) throws Exception {
    Response response = cluster.client(cluster.follower(), caller).post(DIFF,
        "{\"from\":\"" + from + "\",\"to\":\"" + to + "\"}");
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    assertThat(response.body()).doesNotContain("canary-reported");
    DiffAnswer read = ReportCodecs.DIFF_ANSWER.decode(response.body().getBytes(UTF_8));
    assertThat(read.next()).isZero();
    return read.differences().stream().filter(found -> !BACKGROUND_ERASURE.containsAll(found.kinds())).toList();
  }

  @Test
  void diffBetweenLogPositionsShowsOldAndNewStateAndAuthors(TestCluster cluster) throws Exception {
    put(cluster, "tenants/diffed/kept");
    put(cluster, "tenants/diffed/gone");
    String begin = allow(cluster, "diffed", TestCluster.OUTSIDER, "a");
    put(cluster, "tenants/diffed/kept");
    put(cluster, "tenants/diffed/kept");
    put(cluster, "tenants/diffed/new");
    write(cluster, SECRETS + "?action=delete", "{\"path\":\"tenants/diffed/gone\",\"versions\":[]}");
    String end = allow(cluster, "diffed", TestCluster.OUTSIDER, "b");
    put(cluster, "tenants/diffed/later");

    List<Difference> found = diff(cluster, TestCluster.SUPERUSER, begin, end);
    assertThat(found).extracting(Difference::subject, Difference::name, Difference::before, Difference::after)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("secret", "tenants/diffed/kept", "version 1", "version 3"),
            org.assertj.core.groups.Tuple.tuple("secret", "tenants/diffed/new", "", "version 1"),
            org.assertj.core.groups.Tuple.tuple("secret", "tenants/diffed/gone", "version 1", ""),
            org.assertj.core.groups.Tuple.tuple("policy", "diffed",
                "version 1: read on ^a$ to ^" + TestCluster.OUTSIDER + "$",
                "version 2: read on ^b$ to ^" + TestCluster.OUTSIDER + "$"));
    assertThat(found.getFirst().entries()).isEqualTo(2);
    assertThat(found.getFirst().actors()).containsExactly(TestCluster.SUPERUSER);
    assertThat(diff(cluster, "spiffe://spike.ist/spike/pilot/scope/tenants/diffed", begin, end)).hasSize(3);
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(DIFF, "{\"from\":\"1.1\"}").status()).isEqualTo(401);
    assertThat(cluster.client(0, TestCluster.SUPERUSER).post(DIFF, "{\"from\":\"2026\"}").status()).isEqualTo(400);
  }

  @Test
  void diffIncludesFolderQuotaAndSecretMetadataChanges(TestCluster cluster) throws Exception {
    String begin = put(cluster, "tenants/termed/team/x");
    put(cluster, "termed/x");
    write(cluster, "/v1/tenants/parts?action=update",
        "{\"name\":\"termed\",\"part\":\"team\",\"limits\":{\"secrets\":5}}");
    Response metadata = cluster.client(cluster.leader(), TestCluster.SUPERUSER).text("PUT",
        "/v1/secret/metadata/termed/x",
        "{\"custom_metadata\":{\"owner\":\"canary-reported\"}}");
    assertThat(metadata.status()).as(metadata.body()).isEqualTo(204);
    String end = put(cluster, "termed/last");

    List<Difference> found = diff(cluster, TestCluster.SUPERUSER, begin, end);
    assertThat(found).extracting(Difference::subject, Difference::name).containsExactly(
        org.assertj.core.groups.Tuple.tuple("secret", "termed/x"),
        org.assertj.core.groups.Tuple.tuple("tenant", "termed/team"),
        org.assertj.core.groups.Tuple.tuple("secret", "termed/last"));
    assertThat(found.get(0).kinds()).containsExactly("SecretWritten", "NoteWritten");
    assertThat(found.get(1).after()).endsWith(" 5");
  }

  @Test
  void diffOfSealedOrErasedTenantOmitsDetails(TestCluster cluster) throws Exception {
    String begin = put(cluster, "tenants/hidden/a");
    put(cluster, "tenants/hidden/a");
    put(cluster, "tenants/hidden/b");
    String end = put(cluster, "seen");
    for (String action : List.of("seal", "erase")) {
      write(cluster, "/v1/tenants?action=" + action, "{\"name\":\"hidden\",\"confirm\":\"hidden\"}");
      List<Difference> found = diff(cluster, TestCluster.SUPERUSER, begin, end);
      assertThat(found).as(action).extracting(Difference::name).containsExactly("tenants/hidden/", "seen");
      assertThat(found.getFirst().entries()).isEqualTo(2);
      assertThat(List.of(found.getFirst().before(), found.getFirst().after()))
          .containsOnly("unknown: the tenant is sealed or erased");
    }
  }

  private static WhyAnswer why(TestCluster cluster, String caller, String reference) throws Exception {
    Response response = cluster.client(cluster.follower(), caller).post(WHY, "{\"reference\":\"" + reference + "\"}");
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return ReportCodecs.WHY_ANSWER.decode(response.body().getBytes(UTF_8));
  }

  @Test
  void denialExplanationNamesRevokingChangeAndAlmostMatchingPolicies(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/why";
    put(cluster, "why/secret");
    allow(cluster, "why-gave", id, "why/.*");
    allow(cluster, "why-other", id + "2", "why/.*");
    RawHttps caller = cluster.client(cluster.leader(), id);
    String get = "{\"path\":\"why/secret\"}";
    assertThat(caller.post(SECRETS + "?action=get", get).status()).isEqualTo(200);
    String revokedAt = allow(cluster, "why-gave", id, "why/else");
    Response denied = caller.post(SECRETS + "?action=get", get);
    assertThat(denied.status()).isEqualTo(401);
    assertThat(denied.header("X-Spike-Message")).as("the caller gets no details").isEqualTo("permission denied");

    WhyAnswer response = why(cluster, TestCluster.SUPERUSER, denied.header("X-Spike-Request-Id"));
    assertThat(response.actor()).isEqualTo(id);
    assertThat(response.operation()).isEqualTo("secret get");
    assertThat(response.path()).isEqualTo("why/secret");
    assertThat(response.rule()).isEqualTo("no policy allows read");
    assertThat(response.near()).extracting(WhyAnswer.Near::policy, WhyAnswer.Near::missing, WhyAnswer.Near::author)
        .contains(org.assertj.core.groups.Tuple.tuple("why-gave", "does not match this path", TestCluster.SUPERUSER),
            org.assertj.core.groups.Tuple.tuple("why-other", "does not match this caller", TestCluster.SUPERUSER));
    WhyAnswer.Lost lost = Objects.requireNonNull(response.lost());
    assertThat(lost.policy()).isEqualTo("why-gave");
    assertThat(lost.version()).isEqualTo(1);
    assertThat(lost.change()).isEqualTo("replaced");
    assertThat(lost.position()).hasToString(revokedAt);
    assertThat(response.allowedNow()).isFalse();

    // Neither the denied caller nor another tenant's pilot may see the explanation.
    String request = "{\"reference\":\"" + denied.header("X-Spike-Request-Id") + "\"}";
    assertThat(caller.post(WHY, request).status()).isEqualTo(401);
    put(cluster, "tenants/why/x");
    assertThat(cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/why").post(WHY, request).status())
        .isEqualTo(404);
  }

  @Test
  void denialExplanationNamesOperatorLockoutOfTenantAsCause(TestCluster cluster)
      throws Exception {
    String id = TestCluster.OUTSIDER + "/shut-out";
    put(cluster, "tenants/shut/a");
    allow(cluster, "shut", id, "tenants/shut/a");
    RawHttps caller = cluster.client(cluster.leader(), id);
    String get = "{\"path\":\"tenants/shut/a\"}";
    assertThat(caller.post(SECRETS + "?action=get", get).status()).isEqualTo(200);
    String pilot = "spiffe://spike.ist/spike/pilot/scope/tenants/shut";
    Response closed = cluster.client(cluster.leader(), pilot).post("/v1/tenants?action=close", "{\"name\":\"shut\"}");
    assertThat(closed.status()).isEqualTo(200);
    write(cluster, POLICIES + "?action=delete", "{\"id\":\"shut\"}");
    Response denied = caller.post(SECRETS + "?action=get", get);
    assertThat(denied.status()).isEqualTo(401);

    WhyAnswer.Lost lost = Objects.requireNonNull(
        why(cluster, TestCluster.SUPERUSER, denied.header("X-Spike-Request-Id")).lost());
    assertThat(lost.policy()).isEqualTo("shut");
    assertThat(lost.change()).isEqualTo("shut out");
    assertThat(lost.author()).isEqualTo(pilot);
    assertThat(lost.position()).hasToString(closed.header("X-Spike-Position"));
  }

  @Test
  void policySimulationReportsLostAndGainedAccess(TestCluster cluster) throws Exception {
    String reader = TestCluster.OUTSIDER + "/reads";
    String refused = TestCluster.OUTSIDER + "/refused";
    put(cluster, "simulated/a");
    allow(cluster, "simulated", reader, "simulated/.*");
    String get = "{\"path\":\"simulated/a\"}";
    for (int i = 0; i < 3; i++) {
      assertThat(cluster.client(i, reader).post(SECRETS + "?action=get", get).status()).isEqualTo(200);
    }
    assertThat(cluster.client(0, refused).post(SECRETS + "?action=get", get).status()).isEqualTo(401);

    String change = "{\"since\":\"2026-01-01T00:00:00Z\",\"policies\":[{\"name\":\"simulated\",\"spiffeidPattern\":\"^"
        + refused + "$\",\"pathPattern\":\"^simulated/.*$\",\"permissions\":[\"read\"]}]}";
    TestCluster.await("the reads are recorded", () -> effects(cluster, change).stream()
        .anyMatch(effect -> !effect.gains() && effect.count() == 3));
    assertThat(effects(cluster, change))
        .extracting(SimulateAnswer.Effect::gains, SimulateAnswer.Effect::actor, SimulateAnswer.Effect::operation,
            SimulateAnswer.Effect::path, SimulateAnswer.Effect::rule, SimulateAnswer.Effect::count)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple(false, reader, "secret get", "simulated/a",
                "policy simulated version 1", 3L),
            org.assertj.core.groups.Tuple.tuple(true, refused, "secret get", "simulated/a",
                "policy simulated version 2", 1L));
    assertThat(effects(cluster, "{\"since\":\"2026-01-01T00:00:00Z\"}")).isEmpty();
    Response typo = cluster.client(0, TestCluster.SUPERUSER).post("/v1/acl/simulate",
        "{\"since\":\"2026-01-01T00:00:00Z\",\"deleted\":[\"simulatd\"]}");
    assertThat(typo.status()).as("a mistyped policy name is an error").isEqualTo(400);
    assertThat(typo.header("X-Spike-Message")).contains("does not exist in the system tenant");
  }

  @Test
  void policySimulationReportsLossOfPolicyManagementAccess(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/administers";
    allow(cluster, "simulated-acl", id, "spike/system/acl");
    assertThat(cluster.client(0, id).post(POLICIES + "?action=get", "{\"id\":\"simulated-acl\"}").status())
        .isEqualTo(200);
    String change = "{\"since\":\"2026-01-01T00:00:00Z\",\"deleted\":[\"simulated-acl\"]}";
    TestCluster.await("the read is recorded", () -> !effects(cluster, change).isEmpty());
    assertThat(effects(cluster, change))
        .extracting(SimulateAnswer.Effect::gains, SimulateAnswer.Effect::actor, SimulateAnswer.Effect::operation,
            SimulateAnswer.Effect::path, SimulateAnswer.Effect::rule)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(false, id, "policy get", "simulated-acl",
            "policy simulated-acl version 1"));
  }

  @Test
  void simulatedOperatorPolicyGrantsNothingInTenantClosedToOperators(TestCluster cluster) throws Exception {
    String refused = TestCluster.OUTSIDER + "/closed-out";
    List<String> paths = List.of("tenants/simulated-closed/a", "simulated-open/a");
    for (String path : paths) {
      put(cluster, path);
    }
    RawHttps pilot = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/simulated-closed");
    assertThat(pilot.post("/v1/tenants?action=close", "{\"name\":\"simulated-closed\"}").status()).isEqualTo(200);
    for (String path : paths) {
      assertThat(cluster.client(0, refused).post(SECRETS + "?action=get", "{\"path\":\"" + path + "\"}").status())
          .isEqualTo(401);
    }
    String change = "{\"since\":\"2026-01-01T00:00:00Z\",\"policies\":[{\"name\":\"simulated-closed\",\"spiffeidPattern\":\"^"
        + refused + "$\",\"pathPattern\":\"^.*/a$\",\"permissions\":[\"read\"]}]}";
    TestCluster.await("the denials are recorded", () -> !effects(cluster, change).isEmpty());
    assertThat(effects(cluster, change)).extracting(SimulateAnswer.Effect::path).containsExactly("simulated-open/a");
  }

  private static List<SimulateAnswer.Effect> effects(TestCluster cluster, String change) {
    try {
      Response response = cluster.client(0, TestCluster.SUPERUSER).post("/v1/acl/simulate", change);
      assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
      return SimulateCodecs.ANSWER.decode(response.body().getBytes(UTF_8)).effects();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
