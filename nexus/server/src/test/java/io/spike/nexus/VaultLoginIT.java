package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Vault logins, with the connection's certificate or with a JWT-SVID. */
@ExtendWith(SharedCluster.class)
class VaultLoginIT {

  private TestCluster cluster;
  private HttpClient plain;

  @BeforeEach
  void clients(TestCluster shared) throws Exception {
    cluster = shared;
    plain = cluster.plainClient();
  }

  private HttpResponse<String> call(int node, String method, String path, String body, String... headers)
      throws Exception {
    URI target = cluster.vaultAddress(node).resolve("/v1/" + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(target).method(method, BodyPublishers.ofString(body));
    return plain.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
  }

  private static String text(String body, String... names) throws Exception {
    RawJson value = RawJson.parse(body.getBytes(StandardCharsets.UTF_8));
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), name);
    }
    return value.text();
  }

  @Test
  void certLoginTokenWorksOnEveryNodeUntilRevoked() throws Exception {
    Response login = cluster.client(cluster.leader(), TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "");
    assertThat(login.status()).as(login.body()).isEqualTo(200);
    String token = text(login.body(), "auth", "client_token");
    assertThat(text(login.body(), "auth", "lease_duration")).isEqualTo("3600");
    assertThat(text(login.body(), "auth", "metadata", "spiffe_id")).isEqualTo(TestCluster.SUPERUSER);

    int other = cluster.follower();
    assertThat(call(other, "PUT", "secret/data/vl/a", "{\"data\":{\"a\":1}}", "X-Vault-Token", token).statusCode())
        .isEqualTo(200);
    assertThat(call(other, "GET", "secret/data/vl/a", "", "Authorization", "Bearer " + token).statusCode())
        .isEqualTo(200);
    String self = call(other, "GET", "auth/token/lookup-self", "", "X-Vault-Token", token).body();
    assertThat(text(self, "data", "type")).isEqualTo("service");
    assertThat(text(self, "data", "renewable")).isEqualTo("true");
    assertThat(text(self, "data", "expire_time")).endsWith("Z");
    assertThat(Integer.parseInt(text(self, "data", "ttl"))).isBetween(3500, 3600);
    assertThat(Integer.parseInt(
        text(call(other, "PUT", "auth/token/renew-self", "{\"increment\":\"10m\"}", "X-Vault-Token", token).body(),
            "auth", "lease_duration")))
        .isBetween(500, 600);

    assertThat(call(cluster.leader(), "PUT", "auth/token/revoke-self", "", "X-Vault-Token", token).statusCode())
        .isEqualTo(204);
    HttpResponse<String> gone = call(other, "GET", "secret/data/vl/a", "", "X-Vault-Token", token);
    assertThat(gone.statusCode()).isEqualTo(403);
    assertThat(gone.body())
        .isEqualTo("{\"errors\":[\"2 errors occurred:\\n\\t* permission denied\\n\\t* invalid token\\n\\n\"]}");
    assertThat(call(other, "PUT", "auth/token/renew-self", "", "X-Vault-Token", token).statusCode()).isEqualTo(403);
    assertThat(cluster.leaderStore().metadata().find(0, "token/" + token)).as("only its hash is kept").isEmpty();
  }

  @Test
  void childTokenIsLookedUpRenewedAndRevoked() throws Exception {
    String own = text(cluster.client(0, TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "{}").body(), "auth",
        "client_token");
    String child = text(call(0, "POST", "auth/token/create", "{\"ttl\":\"5m\"}", "X-Vault-Token", own).body(), "auth",
        "client_token");
    String named = "{\"token\":\"" + child + "\"}";
    String found = call(1, "POST", "auth/token/lookup", named, "X-Vault-Token", own).body();
    assertThat(text(found, "data", "creation_ttl")).isEqualTo("300");
    assertThat(found).doesNotContain("last_renewal");
    assertThat(call(1, "POST", "auth/token/renew", named, "X-Vault-Token", own).statusCode()).isEqualTo(200);
    assertThat(call(2, "POST", "auth/token/lookup", named, "X-Vault-Token", own).body()).contains("last_renewal_time");
    assertThat(call(1, "POST", "auth/token/revoke", named, "X-Vault-Token", own).statusCode()).isEqualTo(204);
    assertThat(call(2, "POST", "auth/token/lookup", named, "X-Vault-Token", own).statusCode()).isEqualTo(403);
    assertThat(call(2, "GET", "auth/token/lookup-self", "", "X-Vault-Token", own).statusCode()).isEqualTo(200);
    for (String none : List.of(child, "hvs.none")) {
      String body = "{\"token\":\"" + none + "\"}";
      HttpResponse<String> unknown = call(0, "POST", "auth/token/lookup", body, "X-Vault-Token", own);
      assertThat(unknown.statusCode()).as("the token in the body is unknown").isEqualTo(403);
      assertThat(unknown.body()).isEqualTo("{\"errors\":[\"bad token\"]}");
      assertThat(call(0, "POST", "auth/token/renew", body, "X-Vault-Token", own).body())
          .isEqualTo("{\"errors\":[\"token not found\"]}");
      assertThat(call(0, "POST", "auth/token/revoke", body, "X-Vault-Token", own).statusCode()).isEqualTo(204);
    }
  }

  @Test
  void childTokenRejectsPolicyOrUseLimitsAndExpiresWithParent() throws Exception {
    String login = text(cluster.client(0, TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "").body(), "auth",
        "client_token");
    for (String restriction : List.of("{\"policies\":[\"read-only\"]}", "{\"policies\":\"read-only\"}",
        "{\"num_uses\":1}")) {
      HttpResponse<String> refused = call(0, "POST", "auth/token/create", restriction, "X-Vault-Token", login);
      assertThat(refused.statusCode()).isEqualTo(400);
      assertThat(refused.body()).contains(": omit ");
    }
    String first = text(call(0, "POST", "auth/token/create",
        "{\"ttl\":\"1200s\",\"explicit_max_ttl\":\"1200s\",\"renewable\":false,\"policies\":[],\"num_uses\":0}",
        "X-Vault-Token", login).body(), "auth", "client_token");
    String second = call(1, "POST", "auth/token/create", "{\"ttl\":\"1h\"}", "X-Vault-Token", first).body();
    assertThat(Integer.parseInt(text(second, "auth", "lease_duration"))).as("does not outlive its parent")
        .isBetween(1100, 1200);
    assertThat(Integer.parseInt(text(call(1, "POST", "auth/token/renew-self", "", "X-Vault-Token", first).body(),
        "auth", "lease_duration"))).isBetween(1100, 1200);
  }

  @Test
  void tokenExpiresAtEarliestOfItsLimits() throws Exception {
    String login = text(cluster.client(0, TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "").body(), "auth",
        "client_token");
    for (String[] each : new String[][]{
        {"\"renewable\":false,\"explicit_max_ttl\":\"10m\"", "600"},
        {"\"renewable\":false,\"explicit_max_ttl\":\"20m\",\"ttl\":\"10m\"", "600"},
        {"\"renewable\":false,\"explicit_max_ttl\":\"10m\",\"ttl\":\"20m\"", "600"},
        {"\"renewable\":false", "3600"}}) {
      String created = call(0, "POST", "auth/token/create", "{" + each[0] + "}", "X-Vault-Token", login).body();
      int length = Integer.parseInt(each[1]);
      assertThat(Integer.parseInt(text(created, "auth", "lease_duration"))).as(each[0]).isBetween(length - 100, length);
      assertThat(text(created, "auth", "renewable")).as(each[0]).isEqualTo("false");
      String token = text(created, "auth", "client_token");
      String renewed = call(0, "POST", "auth/token/renew-self", "{\"increment\":\"1h\"}", "X-Vault-Token", token)
          .body();
      assertThat(Integer.parseInt(text(renewed, "auth", "lease_duration"))).as(each[0]).isLessThanOrEqualTo(length);
      assertThat(text(renewed, "auth", "renewable")).as(each[0]).isEqualTo("false");
      String self = call(0, "GET", "auth/token/lookup-self", "", "X-Vault-Token", token).body();
      assertThat(text(self, "data", "renewable")).as(each[0]).isEqualTo("false");
    }
  }

  @Test
  void malformedOrOverlongDurationIsRejected() throws Exception {
    String login = text(cluster.client(0, TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "").body(), "auth",
        "client_token");
    for (String ttl : List.of("--5m", "-".repeat(500_000), "9".repeat(500_000) + "s")) {
      HttpResponse<String> refused = call(0, "POST", "auth/token/create", "{\"ttl\":\"" + ttl + "\"}", "X-Vault-Token",
          login);
      assertThat(refused.statusCode()).isEqualTo(400);
      assertThat(refused.body()).contains("field \\\"ttl\\\": expected a duration");
    }
  }

  @Test
  void everyLoginMethodIssuesTokenForSpiffeId() throws Exception {
    RawHttps certified = cluster.client(0, TestCluster.SUPERUSER);
    String svid = cluster.authority().issueJwt(SpiffeId.parse(TestCluster.SUPERUSER),
        List.of(TestCluster.JWT_AUDIENCE));
    for (String login : List.of(certified.text("POST", "/v1/auth/cert/login", "{\"name\":\"any\"}").body(),
        certified.text("PUT", "/v1/auth/spiffe/login", "").body(),
        call(0, "POST", "auth/jwt/login", "{\"role\":\"any\",\"jwt\":\"" + svid + "\"}").body())) {
      String self = call(1, "GET", "auth/token/lookup-self", "", "X-Vault-Token", text(login, "auth", "client_token"))
          .body();
      assertThat(text(self, "data", "meta", "spiffe_id")).isEqualTo(TestCluster.SUPERUSER);
    }
  }

  @Test
  void secretMayBeNamedLogin() throws Exception {
    String token = text(cluster.client(0, TestCluster.SUPERUSER).text("POST", "/v1/auth/cert/login", "").body(), "auth",
        "client_token");
    assertThat(call(0, "PUT", "secret/data/vl/login", "{\"data\":{\"a\":1}}", "X-Vault-Token", token).statusCode())
        .isEqualTo(200);
    assertThat(call(0, "GET", "secret/data/vl/login", "", "X-Vault-Token", token).statusCode()).isEqualTo(200);
    assertThat(call(0, "GET", "secret/data/vl/login", "").statusCode()).isEqualTo(403);
  }

  @Test
  void anonymousCallerGetsOnlyNodeStatus() throws Exception {
    assertThat(call(0, "GET", "secret/data/vl/a", "").statusCode()).isEqualTo(403);
    assertThat(call(0, "GET", "secret/data/vl/a", "", "X-Vault-Token", "s.AAAA").statusCode()).isEqualTo(403);
    assertThat(call(0, "GET", "sys/internal/ui/mounts/secret", "").statusCode()).isEqualTo(403);
    assertThat(call(0, "GET", "sys/seal-status", "").statusCode()).isEqualTo(200);
    assertThat(call(0, "GET", "sys/health?standbyok=true", "", "X-Vault-Token", "s.bad").statusCode()).isEqualTo(200);
    assertThat(call(0, "POST", "auth/cert/login", "").body()).contains("no client certificate found");
    assertThat(call(0, "GET", "../health", "").statusCode()).as("no other API is reachable").isNotEqualTo(200);
    Response certOnly = cluster.client(0, TestCluster.SUPERUSER).text("GET", "/v1/auth/token/lookup-self", "");
    assertThat(text(certOnly.body(), "data", "type")).as("a certificate is enough").isEqualTo("batch");
  }

  @Test
  void jwtSvidIsConfinedToOneTenant() throws Exception {
    SpiffeId id = SpiffeId.parse(TestCluster.SUPERUSER);
    String wrong = cluster.authority().issueJwt(id, List.of("others"));
    assertThat(call(0, "POST", "auth/jwt/login", "{\"role\":\"x\",\"jwt\":\"" + wrong + "\"}").statusCode())
        .isEqualTo(400);
    assertThat(call(0, "POST", "auth/jwt/login", "{}").body()).contains("missing token");

    String svid = cluster.authority().issueJwt(id, List.of(TestCluster.JWT_AUDIENCE));
    HttpResponse<String> login = call(0, "POST", "auth/jwt/login", "{\"jwt\":\"" + svid + "\"}");
    assertThat(login.statusCode()).as(login.body()).isEqualTo(200);
    for (String credential : List.of(text(login.body(), "auth", "client_token"), svid)) {
      assertThat(call(1, "PUT", "secret/data/mine", "{\"data\":{\"a\":\"1\"}}", "Authorization", "Bearer " + credential)
          .statusCode()).isEqualTo(200);
      assertThat(call(1, "GET", "secret/data/mine", "", "X-Vault-Token", credential, "X-Vault-Namespace", "other")
          .statusCode()).isEqualTo(403);
    }
    assertThat(cluster.client(0, TestCluster.SUPERUSER)
        .post("/v1/store/secrets?action=get", "{\"path\":\"tenants/" + TestCluster.JWT_TENANT + "/mine\"}").status())
        .isEqualTo(200);
  }
}
