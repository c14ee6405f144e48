package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import io.spike.identity.SpiffeId;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Replays the requests of External Secrets Operator 0.16.2, for its Vault provider and its webhook provider. */
@ExtendWith(SharedCluster.class)
class ExternalSecretsOperatorIT {

  private TestCluster cluster;
  private HttpClient operator;

  @BeforeEach
  void clients(TestCluster shared) throws Exception {
    cluster = shared;
    operator = cluster.plainClient();
  }

  private String call(int status, String method, String path, String body, String... headers) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(cluster.vaultAddress(0).resolve(path)).headers(headers)
        .method(method, BodyPublishers.ofString(body)).build();
    HttpResponse<String> response = operator.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
    return response.body();
  }

  private static String text(String json, String... names) throws Exception {
    RawJson value = RawJson.parse(json.getBytes(StandardCharsets.UTF_8));
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), name);
    }
    return value.text();
  }

  @Test
  void vaultProviderPushesReadsFindsAndDeletes() throws Exception {
    String login = cluster.client(0, TestCluster.SUPERUSER).text("PUT", "/v1/auth/cert/login", "null").body();
    String[] auth = {"X-Vault-Token", text(login, "auth", "client_token"), "X-Vault-Request", "true"};
    for (String name : List.of("app/tls", "app/with%20space/100%25")) {
      String data = "/v1/secret/data/eso/" + name;
      String metadata = "/v1/secret/metadata/eso/" + name;

      // PushSecret writes its ownership marker first, which creates a secret without versions, and then the values.
      assertThat(call(404, "GET", data, "", auth)).isEqualTo("{\"errors\":[]}");
      call(204, "PUT", metadata, "{\"custom_metadata\":{\"managed-by\":\"external-secrets\"}}", auth);
      call(200, "PUT", data, "{\"data\":{\"tls.crt\":\"C\",\"n\":\"1\"}}", auth);
      // A second push changes one key. The operator overwrites only secrets that have the marker.
      assertThat(text(call(200, "GET", data, "", auth), "data", "data", "tls.crt")).isEqualTo("C");
      assertThat(text(call(200, "GET", metadata, "", auth), "data", "custom_metadata", "managed-by"))
          .isEqualTo("external-secrets");
      call(204, "PUT", metadata, "{\"custom_metadata\":{\"managed-by\":\"external-secrets\"}}", auth);
      call(200, "PUT", data, "{\"data\":{\"n\":\"2\",\"tls.crt\":\"C\"}}", auth);

      // An ExternalSecret can pin a version. A deleted latest version is a 404 with null data.
      assertThat(text(call(200, "GET", data + "?version=1", "", auth), "data", "data", "n")).isEqualTo("1");
      call(204, "DELETE", data, "", auth);
      assertThat(text(call(404, "GET", data, "", auth), "data", "data")).isEqualTo("null");
      call(200, "PUT", data, "{\"data\":{\"n\":\"3\"}}", auth);
    }

    // dataFrom.find recurses into all folders.
    assertThat(listRecursively("eso/", auth)).containsExactly("eso/app/tls", "eso/app/with space/100%");

    // DeleteSecret, then the end of a reconciliation.
    call(200, "GET", "/v1/secret/metadata/eso/app/tls", "", auth);
    call(204, "DELETE", "/v1/secret/data/eso/app/tls", "", auth);
    call(204, "DELETE", "/v1/secret/metadata/eso/app/tls", "", auth);
    String self = call(200, "GET", "/v1/auth/token/lookup-self", "", auth);
    assertThat(text(self, "data", "type")).isEqualTo("service");
    assertThat(Long.parseLong(text(self, "data", "ttl"))).isGreaterThan(60);
    assertThat(text(self, "data", "expire_time")).isNotEmpty();
    call(204, "PUT", "/v1/auth/token/revoke-self", "", auth);
    call(403, "GET", "/v1/secret/data/eso/app/tls", "", auth);
  }

  private List<String> listRecursively(String below, String... auth) throws Exception {
    List<String> names = new ArrayList<>();
    String path = "/v1/secret/metadata/" + below.replace(" ", "%20") + "?list=true";
    String keys = text(call(200, "GET", path, "", auth), "data", "keys");
    for (RawJson key : RawJson.parse(keys.getBytes(StandardCharsets.UTF_8)).elements()) {
      String name = below + key.text();
      names.addAll(name.endsWith("/") ? listRecursively(name, auth) : List.of(name));
    }
    return names;
  }

  /** The URL of examples/external-secrets/webhook.yaml, without {@code unwrap=false}. */
  private String webhook(int status, String key, String property, String... headers) throws Exception {
    String path = "/secrets/" + URLEncoder.encode(key, StandardCharsets.UTF_8) + "?version=&property="
        + URLEncoder.encode(property, StandardCharsets.UTF_8);
    return call(status, "GET", path, "", headers);
  }

  private void put(String path, String data) throws Exception {
    assertThat(cluster.client(0, TestCluster.SUPERUSER)
        .text("POST", "/v1/" + TestCluster.JWT_TENANT + "/secret/data/" + path, "{\"data\":" + data + "}").status())
        .isEqualTo(200);
  }

  @Test
  void webhookProviderReadsByClusterAndNamespace() throws Exception {
    put("clusters/prod/namespaces/web/secrets/db/a%20b%2Bc",
        "{\"user\":\"u\",\"n\":1234567890123456789,\"o\":{\"a\":1}}");
    put("clusters/prod/global_secrets/ca", "{\"value\":\"PEM\"}");
    String svid = cluster.authority().issueJwt(SpiffeId.parse(TestCluster.SUPERUSER),
        List.of(TestCluster.JWT_AUDIENCE));
    String[] web = {"Authorization", "Bearer " + svid, "X-Tenant", TestCluster.JWT_TENANT, "X-Cluster", "prod",
        "X-Namespace", "web"};
    String[] global = {"Authorization", "Bearer " + svid, "X-Cluster", "prod"};

    assertThat(webhook(200, "db/a b+c", "n", web)).isEqualTo("{\"value\":\"1234567890123456789\"}");
    assertThat(webhook(200, "db/a b+c", "", web))
        .isEqualTo("{\"value\":{\"user\":\"u\",\"n\":\"1234567890123456789\",\"o\":\"{\\\"a\\\":1}\"}}");
    assertThat(webhook(200, "ca", "", global)).as("a secret whose only key is 'value'")
        .isEqualTo("{\"value\":\"PEM\"}");
    assertThat(webhook(200, "clusters/prod/global_secrets/ca", "value", "X-Vault-Token", svid)).contains("PEM");

    assertThat(webhook(400, "db/a b+c", "none", web)).as("a 404 would delete the copy")
        .contains("does not contain the key");
    webhook(400, "ca", "", "X-Vault-Token", svid, "X-Tenant", "No Name");
    webhook(400, "ca", "", "X-Vault-Token", svid, "X-Namespace", "web");
    webhook(403, "ca", "", "X-Vault-Token", svid, "X-Tenant", "other");
    webhook(403, "ca", "", "X-Cluster", "prod");
    webhook(404, "none", "", web);
    assertThat(call(405, "POST", "/secrets/ca", "{}", global)).contains("Vault provider");
    assertThat(call(200, "GET", "/secrets/ca?property=&unwrap=false", "", global)).as("for dataFrom.extract")
        .isEqualTo("{\"value\":{\"value\":\"PEM\"}}");
  }
}
