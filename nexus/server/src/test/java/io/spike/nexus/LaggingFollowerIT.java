package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.tokenHeader;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Lines;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends a request to a follower right after a write through the leader, which it usually applies some milliseconds later. */
@ExtendWith(SharedCluster.class)
class LaggingFollowerIT {

  private static final int ROUNDS = 5;
  private static final String SCOPES = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private final TestCluster cluster;
  private final RawHttps leader;
  private final RawHttps follower;

  LaggingFollowerIT(TestCluster cluster) {
    this.cluster = cluster;
    leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static String post(RawHttps client, int status, String path, String body) throws IOException {
    return call(client, status, "POST", path, body.replace('\'', '"')).body();
  }

  private static String policy(String name, String id, String path) {
    return "{'name':'%s','spiffeidPattern':'^%s$','pathPattern':'^%s$','permissions':['read']}".formatted(name, id,
        path);
  }

  private void createTenant(String name) throws IOException {
    post(leader, 200, "store/secrets", "{'path':'tenants/" + name + "/db','values':{'k':'v'}}");
  }

  @ParameterizedTest
  @CsvSource({"suspend, resume", "seal, unseal"})
  void readSucceedsAsSoonAsTenantIsReopened(String close, String reopen) throws IOException {
    String name = "reopened-" + close;
    String secret = "{'path':'tenants/" + name + "/db'}";
    createTenant(name);
    for (int i = 0; i < ROUNDS; i++) {
      post(leader, 200, "tenants?action=" + close, "{'name':'" + name + "'}");
      post(follower, 423, "store/secrets?action=get", secret);
      post(leader, 200, "tenants?action=" + reopen, "{'name':'" + name + "'}");
      post(follower, 200, "store/secrets?action=get", secret);
    }
  }

  @Test
  void scopeLimitsCanChangeAsSoonAsTenantIsUnsealed() throws IOException {
    createTenant("lag-limits");
    for (int i = 1; i <= ROUNDS; i++) {
      post(leader, 200, "tenants?action=seal", "{'name':'lag-limits'}");
      post(follower, 423, "store/secrets?action=get", "{'path':'tenants/lag-limits/db'}");
      post(leader, 200, "tenants?action=unseal", "{'name':'lag-limits'}");
      post(follower, 200, "tenants/parts?action=update",
          "{'name':'lag-limits','part':'team','limits':{'secrets':" + i + "}}");
    }
  }

  @Test
  void resumedWatchSendsEventThatWasJustGranted() throws IOException {
    for (int i = 0; i < ROUNDS; i++) {
      String id = TestCluster.OUTSIDER + "/lag-watch/" + i;
      String folder = "lag-watch/" + i;
      String from = call(leader, 200, "POST", "store/secrets", "{\"path\":\"lag-watch/start\",\"values\":{}}")
          .header("X-Spike-Position");
      post(leader, 200, "secret/data/" + folder + "/first", "{'data':{}}");
      post(leader, 200, "acl/policy", policy("lag-watch-" + i, id, folder + "/.*"));
      try (Lines lines = cluster.client(cluster.follower(), id).lines("/v1/watch?path=" + folder + "&from=" + from)) {
        post(leader, 200, "secret/data/" + folder + "/second", "{'data':{}}");
        String event = lines.next();
        while (event != null && !event.contains(folder)) {
          event = lines.next();
        }
        assertThat(event).contains(folder + "/first");
      }
    }
  }

  @Test
  void capabilitiesReflectLatestPolicy() throws IOException {
    String id = TestCluster.OUTSIDER + "/lag-capabilities";
    RawHttps workload = cluster.client(cluster.follower(), id);
    String request = "{'path':'secret/data/lag-capabilities'}";
    for (int i = 0; i < ROUNDS; i++) {
      post(leader, 200, "acl/policy", policy("lag-capabilities", id, "lag-capabilities"));
      assertThat(post(workload, 200, "sys/capabilities-self", request)).contains("[\"read\"]");
      post(leader, 200, "acl/policy?action=delete", "{'id':'lag-capabilities'}");
      assertThat(post(workload, 200, "sys/capabilities-self", request)).contains("[\"deny\"]");
    }
  }

  @Test
  void createdTenantIsReportedWithItsPolicies() throws Exception {
    String token = tokenHeader(call(leader, 200, "POST", "auth/cert/login", ""));
    for (int i = 0; i < ROUNDS; i++) {
      String name = "lag-created-" + i;
      String policy = policy("p", TestCluster.OUTSIDER + "/lag-created", "tenants/" + name + "/db");
      String request = "{'name':'" + name + "','policies':[" + policy + "]}";
      assertThat(call(follower, 200, "POST", "tenants", request.replace('\'', '"'), token).body())
          .contains("\"policies\":1");
    }
  }

  @Test
  void putNeverUsesReplacedVersionOfDefaultMount() throws IOException {
    createTenant("lag-mount");
    String mount = "{'tenant':'lag-mount','path':'secret'";
    for (int i = 0; i < 4 * ROUNDS; i++) {
      call(follower, 200, "GET", "sys/mounts", "");
      post(leader, 200, "secrets/mounts?action=put-typed", mount + ",'folder':'/','type':'kv1'}");
      assertThat(follower.text("POST", "/v1/lag-mount/secret/data/db", "{\"data\":{}}").status())
          .as("version 2 would respond with 200").isIn(204, 503);
      post(leader, 200, "secrets/mounts?action=delete", mount + "}");
    }
  }

  @Test
  void revokedTokenCannotListMounts() throws Exception {
    for (int i = 0; i < ROUNDS; i++) {
      String token = tokenHeader(call(leader, 200, "POST", "auth/cert/login", ""));
      call(follower, 200, "GET", "sys/mounts", "", token);
      call(leader, 204, "POST", "auth/token/revoke-self", "", token);
      call(follower, 403, "GET", "sys/mounts", "", token);
    }
  }

  @Test
  void scopePilotCanReuseNameOfDeletedPolicy() throws IOException {
    createTenant("lag-policy");
    RawHttps tenantPilot = cluster.client(cluster.leader(), SCOPES + "lag-policy");
    RawHttps scopePilot = cluster.client(cluster.follower(), SCOPES + "lag-policy/team");
    String id = TestCluster.OUTSIDER + "/lag-policy";
    for (int i = 0; i < ROUNDS; i++) {
      String inScope = policy("reused-" + i, id, "tenants/lag-policy/team/db");
      post(tenantPilot, 200, "acl/policy", policy("reused-" + i, id, "tenants/lag-policy/db"));
      post(scopePilot, 409, "acl/policy", inScope);
      post(tenantPilot, 200, "acl/policy?action=delete", "{'id':'reused-" + i + "'}");
      post(scopePilot, 200, "acl/policy", inScope);
    }
  }
}
