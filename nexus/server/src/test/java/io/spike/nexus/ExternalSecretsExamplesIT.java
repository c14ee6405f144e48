package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.nexus.ExternalSecretsReplay.Node;
import io.spike.nexus.ExternalSecretsReplay.UpdateFailed;
import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reconciles the manifests in examples/external-secrets against a follower, with each test's own tenant in place of acme. */
@ExtendWith(SharedCluster.class)
class ExternalSecretsExamplesIT {

  private static final AtomicInteger TENANTS = new AtomicInteger();
  private static final String WEB = "clusters/prod/namespaces/web/secrets/";

  private final String tenant = "eso-" + TENANTS.incrementAndGet();
  private final TestIssuer kubernetes = new TestIssuer();
  private RawHttps admin;
  private RawHttps listener;
  private ExternalSecretsReplay operator;

  @BeforeEach
  void install(TestCluster cluster) throws Exception {
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    listener = cluster.tokenClient(cluster.follower(), "");
    put(WEB + "db", Map.of("user", "app", "password", "one"));
    put(WEB + "api-maps", Map.of("key", "m"));
    put("clusters/prod/global_secrets/license", Map.of("key", "first"));
    post(Routes.ISSUERS, kubernetes.definition(tenant, "kubernetes", """
        {"name":"default","spiffeId":"/tenant/%s/workload/kubernetes/ns/{/kubernetes.io/namespace}\
        /sa/{/kubernetes.io/serviceaccount/name}"}""".formatted(tenant)));
    for (Node policy : policies()) {
      post(Routes.POLICIES, JSONObjectUtils.toJSONString(Map.of("name", tenant + policy.text("name"), "spiffeidPattern",
          policy.text("spiffeidPattern"), "pathPattern", policy.text("pathPattern"), "permissions",
          policy.at("permissions").items().stream().map(Node::value).toList())));
    }
    operator = new ExternalSecretsReplay(listener, kubernetes, manifests());
    operator.reconcile("spike-token");
  }

  private String example(String name) throws IOException {
    return Files.readString(Path.of("../../examples/external-secrets", name)).replace("acme", tenant);
  }

  private List<Node> policies() throws IOException {
    return Node.documents(example("policies.yaml")).getFirst().items();
  }

  private String manifests() throws IOException {
    return String.join("---\n", example("vault.yaml"), example("webhook.yaml"), example("push.yaml"));
  }

  private Response post(String route, String body) throws IOException {
    Response response = admin.post(route, body);
    assertThat(response.status()).as("%s: %s", route, response.header(Headers.MESSAGE)).isEqualTo(200);
    return response;
  }

  private void put(String path, Map<String, String> values) throws IOException {
    call(admin, 200, "PUT", tenant + "/secret/data/" + path, JSONObjectUtils.toJSONString(Map.of("data", values)));
  }

  private void attributes(String name, String json) throws IOException {
    post(Routes.SECRETS_TYPED_WRITE,
        "{\"path\":\"tenants/%s/%s\",\"attributes\":%s}".formatted(tenant, WEB + name, json));
  }

  private void tenantAction(String action) throws IOException {
    post(Routes.TENANTS + "?action=" + action, "{\"name\":\"" + tenant + "\"}");
  }

  private void assertKeepsEveryCopy(String status, String reason) {
    for (String name : List.of("db", "shop", "api-keys", "db-webhook")) {
      assertThatThrownBy(() -> operator.reconcile(name), "%s", name).isInstanceOf(UpdateFailed.class)
          .hasMessageStartingWith(status).hasMessageContaining(reason);
    }
  }

  @Test
  void syncedSecretsFollowUpdatesAndDeletesUnlessVersionIsPinned() throws Exception {
    assertThat(operator.reconcile("db")).isEqualTo(Map.of("user", "app", "password", "one"));
    assertThat(operator.reconcile("api-keys")).isEqualTo(Map.of("api-maps", "{\"key\":\"m\"}"));

    put(WEB + "db", Map.of("password", "two"));
    put("clusters/prod/global_secrets/license", Map.of("key", "second"));
    assertThat(operator.reconcile("shop")).isEqualTo(Map.of("DB_PASSWORD", "two", "LICENSE", "first"));
    assertThat(operator.reconcile("db-webhook")).isEqualTo(Map.of("password", "two", "first-password", "one"));

    call(admin, 204, "DELETE", tenant + "/secret/metadata/" + WEB + "db", "");
    call(admin, 204, "DELETE", tenant + "/secret/metadata/" + WEB + "api-maps", "");
    assertThat(operator.reconcile("db")).isEmpty();
    assertThat(operator.reconcile("db-webhook")).isEmpty();
    assertThat(operator.reconcile("api-keys")).as("an empty folder").isEmpty();
    assertThat(operator.reconcile("shop")).isEqualTo(Map.of("LICENSE", "first"));
  }

  @Test
  void pushSecretKeepsLabelsAndSkipsUnchangedValues() throws Exception {
    assertThat(operator.push("session", Map.of("key", "one"))).isTrue();
    attributes("pushed-session", "{\"type\":\"raw\",\"labels\":{\"team\":\"shop\"}}");
    assertThat(operator.push("session", Map.of("key", "one"))).isFalse();
    assertThat(operator.push("session", Map.of("key", "two"))).isTrue();
    assertThat(
        post(Routes.SECRETS_TYPED_READ, "{\"path\":\"tenants/" + tenant + "/" + WEB + "pushed-session\"}").body())
        .contains("\"key\":\"two\"", "\"team\":\"shop\"");
  }

  @Test
  void otherNamespaceIsDenied() throws Exception {
    operator = new ExternalSecretsReplay(listener, kubernetes,
        manifests().replace("namespace: web", "namespace: shop"));
    operator.reconcile("spike-token");
    assertKeepsEveryCopy("403", "permission denied");
  }

  @Test
  void syncedSecretsAreKeptWhenTenantIsUnavailableOrPolicyRevoked() throws Exception {
    tenantAction("suspend");
    assertKeepsEveryCopy("503", "the tenant is suspended");
    tenantAction("resume");
    tenantAction("seal");
    assertKeepsEveryCopy("503", "namespace is sealed");
    tenantAction("unseal");
    assertThat(operator.reconcile("db-webhook")).containsEntry("password", "one");

    post(Routes.POLICIES + "?action=delete", "{\"id\":\"" + tenant + policies().getFirst().text("name") + "\"}");
    assertKeepsEveryCopy("403", "permission denied");
  }

  @Test
  void syncedSecretsAreKeptWhenSourceIsExpiredOrOtherwiseUnreadable() throws Exception {
    for (Map.Entry<String, String> each : Map.of(
        "secret_expired", "{\"type\":\"raw\",\"expirationDate\":\"2001-01-01T00:00:00Z\"}",
        "secret_not_yet_valid", "{\"type\":\"raw\",\"notBefore\":\"2999-01-01T00:00:00Z\"}",
        "bound to another workload", "{\"type\":\"workload\",\"spiffeId\":\"spiffe://spike.ist/other\"}").entrySet()) {
      attributes("db", each.getValue());
      attributes("api-maps", each.getValue());
      assertKeepsEveryCopy("403", each.getKey());
    }
  }
}
