package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static io.spike.nexus.VaultCalls.tokenHeader;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Every parameter of the Vault API is honoured, rejected, or named in a warning. */
@ExtendWith(SharedCluster.class)
class VaultParametersIT {

  private static final String DATA = "{\"data\":{\"a\":\"1\"}}";
  private static final String IGNORED = "[\"Endpoint ignored these unrecognized parameters: [typo]\"]";

  private RawHttps admin;

  @BeforeEach
  void client(TestCluster cluster) {
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
  }

  private Response create(String body) throws Exception {
    return call(admin, 200, "POST", "auth/token/create", body);
  }

  private static int lease(Response auth) throws Exception {
    return Integer.parseInt(text(auth, "auth", "lease_duration"));
  }

  @Test
  void periodicTokenGetsPeriodAtCreationAndRenewal() throws Exception {
    Response created = create("{\"period\":\"2m\"}");
    assertThat(lease(created)).isBetween(90, 120);
    assertThat(text(created, "warnings")).contains("expires after 24h0m0s");

    String token = tokenHeader(created);
    Response renewed = call(admin, 200, "POST", "auth/token/renew-self", "{\"increment\":\"1h\"}", token);
    assertThat(lease(renewed)).isBetween(90, 120);
    assertThat(text(renewed, "warnings")).contains("increment is ignored");
    assertThat(text(call(admin, 200, "GET", "auth/token/lookup-self", "", token), "data", "period")).isEqualTo("120");
  }

  @Test
  void renewalWithoutIncrementUsesCreationTtl() throws Exception {
    String token = tokenHeader(create("{\"lease\":\"5m\",\"explicit_max_ttl\":\"2h\"}"));
    call(admin, 200, "POST", "auth/token/renew-self", "{\"increment\":\"30m\"}", token);

    Response renewed = call(admin, 200, "POST", "auth/token/renew-self", "", token);
    assertThat(lease(renewed)).isBetween(270, 300);
    assertThat(text(renewed, "warnings")).isEqualTo("null");
    Response self = call(admin, 200, "GET", "auth/token/lookup-self", "", token);
    assertThat(List.of(text(self, "data", "creation_ttl"), text(self, "data", "explicit_max_ttl")))
        .containsExactly("300", "7200");
  }

  @Test
  void cappedTokenTtlIsReported() throws Exception {
    Response created = create("{\"ttl\":\"48h\"}");
    assertThat(text(created, "warnings")).isEqualTo("[\"TTL of \\\"48h0m0s\\\" exceeded the effective max_ttl of"
        + " \\\"1h0m0s\\\"; TTL value is capped accordingly\"]");
    assertThat(text(call(admin, 200, "POST", "auth/token/renew-self", "{\"increment\":\"2h\"}", tokenHeader(created)),
        "warnings")).contains("TTL value is capped");
    assertThat(text(create("{\"period\":\"2h\"}"), "warnings")).contains("period value is capped");
    assertThat(text(create("{\"explicit_max_ttl\":\"48h\"}"), "warnings")).contains("explicit_max_ttl value is capped");
    assertThat(text(create("{\"ttl\":\"1h\",\"display_name\":\"\",\"meta\":{},\"no_parent\":true}"), "warnings"))
        .isEqualTo("null");
  }

  @Test
  void unsupportedTokenParametersAreRejectedOrReported() throws Exception {
    for (String bad : List.of("\"ttl\":\"-5m\"", "\"period\":\"-5m\"", "\"explicit_max_ttl\":\"-5m\"", "\"type\":\"x\"",
        "\"id\":\"mine\"", "\"entity_alias\":\"x\"", "\"type\":\"batch\",\"period\":\"1m\"")) {
      call(admin, 400, "POST", "auth/token/create", "{" + bad + "}");
    }
    assertThat(text(create("{\"meta\":{\"a\":\"b\"},\"display_name\":\"ci\",\"no_default_policy\":true}"), "warnings"))
        .contains("meta is ignored", "display_name is ignored", "no_default_policy is ignored");
    assertThat(text(call(admin, 200, "POST", "auth/cert/login", "{\"name\":\"read-only\"}"), "warnings"))
        .contains("name is ignored");
  }

  @Test
  void revokeAndRenewActOnCallersTokenOnlyThroughSelfRoutes() throws Exception {
    String own = tokenHeader(create("{}"));
    Response other = create("{}");

    call(admin, 400, "POST", "auth/token/revoke", "{}", own);
    call(admin, 400, "POST", "auth/token/renew", "{}", own);
    call(admin, 200, "POST", "auth/token/revoke-self", "{\"token\":\"" + text(other, "auth", "client_token") + "\"}",
        own);
    call(admin, 200, "GET", "auth/token/lookup-self", "", tokenHeader(other));
    call(admin, 403, "GET", "auth/token/lookup-self", "", own);
  }

  @Test
  void batchTokenCannotBeRenewedOrRevoked() throws Exception {
    for (Response auth : List.of(create("{\"type\":\"batch\"}"),
        call(admin, 200, "POST", "auth/cert/login", "", "X-Spike-Token-Type: batch"))) {
      String token = tokenHeader(auth);
      assertThat(text(auth, "auth", "renewable")).isEqualTo("false");
      call(admin, 400, "POST", "auth/token/renew-self", "", token);
      call(admin, 400, "POST", "auth/token/revoke-self", "", token);
      assertThat(text(call(admin, 200, "GET", "auth/token/lookup-self", "", token), "data", "type")).isEqualTo("batch");
    }
    call(admin, 400, "POST", "auth/cert/login", "", "X-Spike-Token-Type: other");
  }

  @Test
  void everyRouteWarnsAboutUnknownParameter() throws Exception {
    call(admin, 200, "POST", "secret/data/params/a", DATA);
    for (String path : List.of("secret/data/params/a?", "secret/subkeys/params/a?depth=1&", "secret/metadata/params/a?",
        "secret/metadata/params/?list=true&limit=5&after=&", "secret/config?", "auth/token/lookup-self?", "sys/mounts?",
        "sys/internal/ui/mounts/secret?")) {
      assertThat(text(call(admin, 200, "GET", path + "typo=1", ""), "warnings")).as(path).isEqualTo(IGNORED);
    }
    for (String path : List.of("secret/metadata/params/none", "secret/config", "auth/token/create",
        "auth/cert/login")) {
      assertThat(text(call(admin, 200, "POST", path, "{\"typo\":1}"), "warnings")).as(path).isEqualTo(IGNORED);
    }
    call(admin, 404, "GET", "secret/metadata/params/none", "");
    for (String action : List.of("delete", "undelete", "destroy")) {
      assertThat(text(call(admin, 200, "POST", "secret/" + action + "/params/a", "{\"versions\":[9],\"typo\":1}"),
          "warnings")).as(action).isEqualTo(IGNORED);
    }
    assertThat(text(call(admin, 200, "POST", "secret/data/params/a?typo=1", DATA), "warnings")).isEqualTo(IGNORED);
    assertThat(text(call(admin, 200, "POST", "secret/data/params/a", "{\"data\":{},\"options\":{\"CAS\":1}}"),
        "warnings")).contains("unrecognized options: [CAS]");
  }

  @Test
  void malformedParametersAreRejected() throws Exception {
    call(admin, 200, "POST", "secret/data/params/b", DATA);
    call(admin, 400, "POST", "secret/data/params/b", "{\"data\":{},\"options\":\"cas=0\"}");
    call(admin, 400, "POST", "secret/metadata/params/b", "[1]");
    call(admin, 400, "GET", "secret/data/params/b?version=1&version=2", "");
    call(admin, 400, "GET", "secret/data/params/b?version=2&x=%zz", "");
    call(admin, 400, "GET", "sys/health?standbyok=maybe", "");
  }

  @Test
  void listOmitsPathsThatWouldLoopRecursiveClient() throws Exception {
    for (String path : List.of("/app/db", "./dot", "a//b", "a/../c", "a/ok", "only//hidden", "trailing/")) {
      assertThat(admin.post("/v1/operator/import", "{\"path\":\"tenants/odd-paths/" + path + "\",\"version\":1,"
          + "\"createdTime\":\"2026-01-01T00:00:00Z\",\"secretCreatedTime\":\"2026-01-01T00:00:00Z\",\"values\":{\"a\":\"1\"}}")
          .status()).isEqualTo(200);
    }
    for (String[] each : new String[][]{{"LIST", "", "a/"}, {"LIST", "a/", "ok"}, {"SCAN", "", "a/ok"}}) {
      Response listed = call(admin, 200, each[0], "odd-paths/secret/metadata/" + each[1], "");
      assertThat(text(listed, "data", "keys")).isEqualTo("[\"" + each[2] + "\"]");
      assertThat(text(listed, "warnings")).contains("spike secret list");
    }
    assertThat(text(call(admin, 404, "LIST", "odd-paths/secret/metadata/only/", ""), "warnings"))
        .contains("not listed");
  }
}
