package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Routes;
import io.spike.api.TenantDetails;
import io.spike.api.wire.TenantCodecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.CipherKeyAccess;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.Condition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The tenant lifecycle routes, through a follower. */
@ExtendWith(SharedCluster.class)
class TenantRoutesIT {

  private static final String TENANTS = "/v1/tenants";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String NAMES = Routes.SECRETS_NAMES;
  private static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static List<TenantDetails> tenants(Response response) throws Exception {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return TenantCodecs.ANSWER.decode(response.body().getBytes(UTF_8)).tenants();
  }

  private TenantDetails tenantAction(String action, String body) throws Exception {
    return tenants(pilot.post(TENANTS + action, body)).getFirst();
  }

  private static Response put(RawHttps client, String path) throws Exception {
    return client.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"a\":\"b\"}}");
  }

  @Test
  void createAndUpdateTenantWithLimitsAndLabels(TestCluster cluster) throws Exception {
    TenantDetails created = tenantAction("", "{\"name\":\"made\",\"class\":\"enterprise\",\"labels\":{\"Team\":\"a\"},"
        + "\"limits\":{\"secrets\":10,\"value-bytes\":2000}}");
    assertThat(created.state()).isEqualTo("active");
    assertThat(created.tenantClass()).isEqualTo("enterprise");
    assertThat(created.labels()).isEqualTo(Map.of("Team", "a"));
    assertThat(created.limits()).isEqualTo(Map.of("secrets", 10L, "value-bytes", 2000L));

    TenantDetails updated = tenantAction("?action=update",
        "{\"name\":\"made\",\"limits\":{\"secrets\":0,\"policies\":3},\"closedToOperator\":true}");
    assertThat(updated.limits()).isEqualTo(Map.of("policies", 3L, "value-bytes", 2000L));
    assertThat(updated.closedToOperator()).isTrue();
    assertThat(updated.labels()).isEqualTo(Map.of("Team", "a"));
    assertThat(tenantAction("?action=update", "{\"name\":\"made\",\"labels\":{}}").tenantClass())
        .isEqualTo("enterprise");
    assertThat(tenantAction("?action=get", "{\"name\":\"made\"}").labels()).isEmpty();
    assertThat(tenants(pilot.post(TENANTS + "?action=list", "{}"))).extracting(TenantDetails::name).contains("made")
        .isSorted();

    assertThat(pilot.post(TENANTS, "{\"name\":\"made\"}").status()).isEqualTo(409);
    assertThat(pilot.post(TENANTS + "?action=get", "{\"name\":\"never-made\"}").status()).isEqualTo(404);
    assertThat(pilot.post(TENANTS, "{\"name\":\"Made\"}").status()).isEqualTo(400);
    Response unknown = pilot.post(TENANTS, "{\"name\":\"x\",\"limits\":{\"widgets\":3}}");
    assertThat(unknown.status()).isEqualTo(400);
    assertThat(unknown.header("X-Spike-Message")).contains("unknown limit 'widgets': expected one of secrets,");
    assertThat(pilot.post(TENANTS, "{\"name\":\"x\",\"limits\":{\"secrets\":-1}}").status()).isEqualTo(400);
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(TENANTS, "{\"name\":\"x\"}").status()).isEqualTo(401);
  }

  @Test
  void concurrentCreatesRejectOnlyDuplicates(TestCluster cluster) throws Exception {
    RawHttps leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    List<Future<Integer>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 60; i++) {
        String name = "{\"name\":\"crowd-" + i % 50 + "\"}";
        responses.add(threads.submit(() -> leader.post(TENANTS, name).status()));
      }
    }
    assertThat(responses).extracting(Future::get).containsOnly(200, 409)
        .areExactly(50, new Condition<>(status -> status == 200, "created"));
  }

  @Test
  void writeOverLimitReportsLimitAndUsage() throws Exception {
    tenantAction("", "{\"name\":\"limited\",\"limits\":{\"secrets\":1}}");
    assertThat(put(pilot, "tenants/limited/a").status()).isEqualTo(200);
    Response refused = put(pilot, "tenants/limited/b");
    assertThat(refused.status()).isEqualTo(507);
    assertThat(refused.body()).contains("tenant_limit_reached");
    assertThat(refused.header("X-Spike-Message"))
        .isEqualTo("the tenant has reached its limit on secrets: the limit is 1 and current usage is 1");
    assertThat(
        tenantAction("", "{\"name\":\"begun\",\"policies\":[{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/b$\","
            + "\"pathPattern\":\"^tenants/begun/\",\"permissions\":[\"read\"]}]}").use())
        .containsEntry("policies", 1L);
    assertThat(tenantAction("?action=get", "{\"name\":\"limited\"}").use())
        .containsAllEntriesOf(Map.of("secrets", 1L, "versions", 1L, "bytes", 64L, "policies", 0L));
  }

  @Test
  void rateLimitReturns429WithRetryAfter() throws Exception {
    tenantAction("", "{\"name\":\"quick\",\"limits\":{\"requests\":1}}");
    Response response = put(pilot, "tenants/quick/a");
    for (int i = 0; i < 50 && response.status() == 200; i++) {
      response = pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/quick/a\"}");
    }
    assertThat(response.status()).isEqualTo(429);
    assertThat(response.header("Retry-After")).isEqualTo("1");
    assertThat(response.body()).contains("tenant_rate_reached");
  }

  @Test
  void listCountsAgainstTenantRateLimit(TestCluster cluster) throws Exception {
    tenantAction("", "{\"name\":\"listed\",\"limits\":{\"requests\":1}}");
    for (String list : List.of("{\"prefix\":\"tenants/listed/\"}",
        "{\"prefix\":\"tenants/listed/db\",\"deep\":true}")) {
      Response response = pilot.post(NAMES, list);
      for (int i = 0; i < 50 && response.status() == 200; i++) {
        response = pilot.post(NAMES, list);
      }
      assertThat(response.status()).isEqualTo(429);
      assertThat(response.body()).contains("tenant_rate_reached");
    }
    RawHttps outsider = cluster.client(cluster.follower(), TestCluster.OUTSIDER);
    for (int i = 0; i < 5; i++) {
      assertThat(outsider.post(NAMES, "{\"prefix\":\"tenants/listed/\"}").status())
          .as("the limit is hidden from outsiders").isEqualTo(200);
    }
  }

  @Test
  void suspendedOrSealedTenantCannotBeListed(TestCluster cluster) throws Exception {
    assertThat(put(pilot, "tenants/hushed/db/creds").status()).isEqualTo(200);
    String reader = "spiffe://spike.ist/workload/hushed-reader";
    assertThat(pilot.post("/v1/acl/policy", "{\"name\":\"hushed-reader\",\"spiffeidPattern\":\"^" + reader
        + "$\",\"pathPattern\":\"^tenants/hushed/db/.*$\",\"permissions\":[\"list\"]}").status()).isEqualTo(200);
    String list = "{\"prefix\":\"tenants/hushed/\",\"deep\":true}";
    List<RawHttps> entitled = List.of(pilot, cluster.client(0, SCOPED + "hushed"),
        cluster.client(0, SCOPED + "hushed/role/auditor"), cluster.client(0, reader));
    for (RawHttps client : entitled) {
      assertThat(client.post(NAMES, list).body()).contains("tenants/hushed/db/creds");
    }
    tenantAction("?action=suspend", "{\"name\":\"hushed\"}");
    for (RawHttps client : entitled) {
      Response refused = client.post(NAMES, list);
      assertThat(refused.status()).isEqualTo(423);
      assertThat(refused.body()).contains("tenant_suspended");
    }
    assertThat(entitled.getLast().post(NAMES, "{\"prefix\":\"\",\"deep\":true}").body()).doesNotContain("hushed");
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(NAMES, list).status())
        .as("the state is hidden from outsiders")
        .isEqualTo(200);
    tenantAction("?action=seal", "{\"name\":\"hushed\"}");
    for (RawHttps client : entitled.subList(0, 3)) {
      assertThat(client.post(NAMES, list).body()).contains("tenant_sealed");
    }
    // While the tenant is sealed its records stay in the journal, and other tests wait for an empty journal.
    tenantAction("?action=unseal", "{\"name\":\"hushed\"}");
  }

  @Test
  void sealDropsTenantKeysOnAllNodes(TestCluster cluster) throws Exception {
    assertThat(put(pilot, "tenants/locked/db").status()).isEqualTo(200);
    assertThat(put(pilot, "tenants/open/db").status()).isEqualTo(200);
    assertThat(tenantAction("?action=suspend", "{\"name\":\"locked\"}").state()).isEqualTo("suspended");
    assertThat(tenantAction("?action=seal", "{\"name\":\"locked\"}").state()).isEqualTo("sealed");
    long at = cluster.node(cluster.leader()).store().state().sequence();
    for (int i = 0; i < 3; i++) {
      EventStore store = cluster.node(i).store();
      store.log().await(at).get();
      int number = store.tenants().number("locked").orElseThrow();
      assertThatThrownBy(() -> store.secrets().find(number, "db")).isInstanceOf(SealedException.class);
      assertThatThrownBy(() -> CipherKeyAccess.of(store).keys(number)).isInstanceOf(SealedException.class);
      assertThat(store.secrets().paths("tenants/locked/", store.state())).isEmpty();
      assertThat(store.secrets().paths("tenants/open/", store.state())).hasSize(1);
    }
    Response refused = pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/locked/db\"}");
    assertThat(refused.status()).isEqualTo(423);
    assertThat(refused.body()).contains("tenant_sealed");
    assertThat(put(pilot, "tenants/open/db").status()).isEqualTo(200);
    assertThat(cluster.client(0, SCOPED + "locked").post(TENANTS + "?action=get", "{\"name\":\"locked\"}").status())
        .isEqualTo(200);

    assertThat(tenantAction("?action=unseal", "{\"name\":\"locked\"}").state())
        .as("unsealing does not end the suspension")
        .isEqualTo("suspended");
    assertThat(tenantAction("?action=resume", "{\"name\":\"locked\"}").state()).isEqualTo("active");
    assertThat(pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/locked/db\"}").body())
        .contains("\"a\":\"b\"");
    assertThat(pilot.post(SECRETS + "?action=list", "{}").body()).contains("tenants/locked/db");
  }

  @Test
  void suspendedTenantRefusesRequestsUntilResumed(TestCluster cluster) throws Exception {
    assertThat(put(pilot, "tenants/paused/db").status()).isEqualTo(200);
    assertThat(put(pilot, "tenants/paused-not/db").status()).isEqualTo(200);
    RawHttps own = cluster.client(cluster.leader(), SCOPED + "paused");
    assertThat(tenantAction("?action=suspend", "{\"name\":\"paused\"}").state()).isEqualTo("suspended");
    assertThat(tenantAction("?action=suspend", "{\"name\":\"paused\"}").state()).isEqualTo("suspended");

    for (RawHttps client : List.of(pilot, own)) {
      Response write = put(client, "tenants/paused/db");
      assertThat(write.status()).isEqualTo(423);
      assertThat(write.body()).contains("tenant_suspended");
      assertThat(write.header("X-Spike-Message")).isEqualTo("the tenant is suspended");
      assertThat(client.post(SECRETS + "?action=get", "{\"path\":\"tenants/paused/db\"}").status()).isEqualTo(423);
    }
    assertThat(own.post("/v1/acl/policy?action=list", "{}").status()).isEqualTo(200);
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(SECRETS + "?action=get", "{\"path\":\"tenants/paused/db\"}")
        .status()).as("the state is hidden from outsiders").isEqualTo(401);
    assertThat(put(pilot, "tenants/paused-not/db").status()).isEqualTo(200);
    assertThat(tenants(own.post(TENANTS + "?action=get", "{\"name\":\"paused\"}")).getFirst().state())
        .isEqualTo("suspended");
    assertThat(own.post(TENANTS + "?action=get", "{\"name\":\"paused-not\"}").status()).isEqualTo(401);
    assertThat(own.post(TENANTS + "?action=resume", "{\"name\":\"paused\"}").status()).isEqualTo(401);

    assertThat(tenantAction("?action=resume", "{\"name\":\"paused\"}").state()).isEqualTo("active");
    assertThat(own.post(SECRETS + "?action=get", "{\"path\":\"tenants/paused/db\"}").body()).contains("\"a\":\"b\"");
  }
}
