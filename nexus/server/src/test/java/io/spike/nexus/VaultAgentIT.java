package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.identity.Identity;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.KubeApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code vault} binary, as an agent and as a command. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class VaultAgentIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(25);
  private static final String SECRET = "secret/data/agent/db";
  private static final String CONFIG = """
      auto_auth {
        method "cert" {}
        sink "file" {
          config = { path = "token" }
        }
      }
      template_config {
        static_secret_render_interval = "1s"
      }
      template {
        contents    = "{{ with secret \\"secret/data/agent/db\\" }}{{ .Data.data.password }}{{ end }}"
        destination = "rendered"
      }
      """;

  private Path directory;
  private TestCluster cluster;
  private RawHttps admin;

  @BeforeEach
  void credentials(TestCluster shared, @TempDir Path temporary) throws Exception {
    cluster = shared;
    directory = temporary;
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    Identity svid = cluster.identity(TestCluster.SUPERUSER).current();
    Files.writeString(directory.resolve("ca.pem"), pem(cluster.authority().x509Bundle()));
    Files.writeString(directory.resolve("svid.pem"), pem(svid.chain()));
    Files.writeString(directory.resolve("key.pem"), pem("PRIVATE KEY", svid.key().getEncoded()));
  }

  private static String pem(List<X509Certificate> certificates) throws Exception {
    StringBuilder all = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      all.append(pem("CERTIFICATE", certificate.getEncoded()));
    }
    return all.toString();
  }

  private static String pem(String type, byte[] der) {
    return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
        + "-----\n";
  }

  private Process vault(String... arguments) throws IOException {
    return vault(Map.of("VAULT_CLIENT_CERT", "svid.pem", "VAULT_CLIENT_KEY", "key.pem"), arguments);
  }

  private Process vault(Map<String, String> variables, String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder("vault").directory(directory.toFile()).redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile());
    command.command().addAll(List.of(arguments));
    command.environment().keySet().removeIf(name -> name.startsWith("VAULT_"));
    command.environment().putAll(Map.of("HOME", directory.toString(), "VAULT_ADDR", cluster.vaultAddress(0).toString(),
        "VAULT_CACERT", "ca.pem"));
    command.environment().putAll(variables);
    return Prerequisites.start(command);
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }

  private void awaitRendered(String password) {
    await().atMost(TIMEOUT).ignoreExceptions()
        .untilAsserted(() -> assertThat(read("rendered")).as(read("output")).isEqualTo(password));
  }

  @Test
  void agentRendersTemplateAndLogsInAgainAfterRevocation() throws Exception {
    call(admin, 200, "POST", SECRET, "{\"data\":{\"password\":\"first\"}}");
    Files.writeString(directory.resolve("agent.hcl"), CONFIG);
    Process agent = vault("agent", "-config=agent.hcl");
    try {
      awaitRendered("first");
      String token = await().atMost(TIMEOUT).ignoreExceptions().until(() -> read("token"), text -> !text.isEmpty());

      call(admin, 204, "POST", "auth/token/revoke", "{\"token\":\"" + token + "\"}");
      call(admin, 200, "POST", SECRET, "{\"data\":{\"password\":\"second\"}}");

      awaitRendered("second");
      await().atMost(TIMEOUT).until(() -> !read("token").equals(token));
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }

  @Test
  @Tag("nightly")
  void agentLogsInWithRealServiceAccountToken() throws Exception {
    call(admin, 200, "POST", "pods/" + SECRET, "{\"data\":{\"password\":\"for-pods\"}}");
    call(admin, 200, "POST", "acl/policy", """
        {"name":"pods","spiffeidPattern":"^spiffe://spike[.]ist/tenant/pods/workload/web/shop$",
         "pathPattern":"^tenants/pods/agent/db$","permissions":["read"]}""");
    try (KubeApiServer kubernetes = new KubeApiServer(directory)) {
      kubernetes.start();
      String issuer = JSONObjectUtils.toJSONString(Map.of("issuer", Map.of("name", "kubernetes", "tenant", "pods",
          "issuer", kubernetes.url(), "audiences", List.of("spike"), "discoveryUrl", kubernetes.url(),
          "caBundle", kubernetes.caBundle(), "boundClaims", Map.of("/kubernetes.io/namespace", List.of("web")),
          "roles", List.of(Map.of("name", "default", "spiffeId",
              "/tenant/pods/workload/{/kubernetes.io/namespace}/{/kubernetes.io/serviceaccount/name}")))));
      assertThat(admin.post(Routes.ISSUERS, issuer).header(Headers.MESSAGE)).contains("allow unauthenticated requests");
      kubernetes.create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
          {"metadata":{"name":"discovery"},"subjects":[{"kind":"Group","name":"system:unauthenticated"}],
           "roleRef":{"kind":"ClusterRole","name":"system:service-account-issuer-discovery"}}""");
      await().atMost(TIMEOUT).until(() -> admin.post(Routes.ISSUERS, issuer).status() == 200);

      assertThat(TestIssuer.login(cluster.tokenClient(0, ""), "pods", "kubernetes", "",
          kubernetes.serviceAccountToken("other", "shop", "spike")).header(Headers.MESSAGE))
          .contains("'/kubernetes.io/namespace' does not match");
      Files.writeString(directory.resolve("jwt"), kubernetes.serviceAccountToken("web", "shop", "spike"));
    }

    // The API server is down now, and the node still has its keys.
    Files.writeString(directory.resolve("agent.hcl"), CONFIG.replace("method \"cert\" {}", """
        method "kubernetes" {
          namespace = "pods"
          config = { role = "default", token_path = "jwt" }
        }"""));
    Process agent = vault(Map.of(), "agent", "-config=agent.hcl");
    try {
      awaitRendered("for-pods");
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }

  @Test
  void agentLogsInByAppRoleAlsoAfterRestart() throws Exception {
    call(admin, 200, "POST", "machines/" + SECRET, "{\"data\":{\"password\":\"for-machines\"}}");
    call(admin, 200, "POST", "acl/policy", """
        {"name":"machines","spiffeidPattern":"^spiffe://spike[.]ist/tenant/machines/workload/approle/web$",
         "pathPattern":"^tenants/machines/agent/db$","permissions":["read"]}""");
    assertThat(run("auth", "enable", "-ns=machines", "approle")).doesNotContain("WARNING");
    call(admin, 204, "POST", "machines/auth/approle/role/web", "{\"role_id\":\"web\",\"secret_id_num_uses\":2}");
    Files.writeString(directory.resolve("role-id"), "web\n");
    Files.writeString(directory.resolve("secret-id"),
        run("write", "-ns=machines", "-f", "-field=secret_id", "auth/approle/role/web/secret-id"));
    String guide = Files.readString(Path.of("../../docs/getting-started/applications.md"));
    String login = guide.substring(guide.indexOf("auto_auth {"), guide.indexOf("template {")).replace("/etc/shop/", "");
    Files.writeString(directory.resolve("agent.hcl"), login + CONFIG.substring(CONFIG.indexOf("template_config")));
    for (int start = 0; start < 2; start++) {
      Process agent = vault(Map.of("VAULT_NAMESPACE", "machines"), "agent", "-config=agent.hcl");
      try {
        awaitRendered("for-machines");
      } finally {
        agent.destroyForcibly().waitFor();
      }
      Files.delete(directory.resolve("rendered"));
    }
  }

  private String run(String... arguments) throws Exception {
    Process command = vault(arguments);
    try {
      assertThat(command.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(command.exitValue()).as(read("output")).isZero();
      return read("output");
    } finally {
      command.destroyForcibly();
    }
  }

  @Test
  void vaultCliRevokesTokenByAccessor() throws Exception {
    String token = "X-Vault-Token: " + run("token", "create", "-field=token");
    String accessor = text(call(admin, 200, "GET", "auth/token/lookup-self", "", token), "data", "accessor");

    run("token", "renew", "-accessor", accessor);
    assertThat(run("token", "lookup", "-accessor", accessor)).contains("last_renewal_time");
    run("token", "revoke", "-accessor", accessor);

    call(admin, 403, "GET", "auth/token/lookup-self", "", token);
  }

  @Test
  void vaultCliGetsNoWarningsForItsDefaultParameters() throws Exception {
    String periodic = run("token", "create", "-period=1m", "-explicit-max-ttl=1h", "-field=token");
    assertThat(text(call(admin, 200, "GET", "auth/token/lookup-self", "", "X-Vault-Token: " + periodic), "data",
        "creation_ttl")).isEqualTo("60");
    assertThat(run("token", "create", "-ttl=48h")).contains("TTL of \"48h0m0s\" exceeded");
    for (String quiet : List.of("token create", "login -method=cert -no-store", "kv put secret/agent/cli a=1",
        "kv patch secret/agent/cli b=2", "kv get -version=1 secret/agent/cli", "kv list secret/agent",
        "kv put in-path/secret/agent/cli a=1", "kv get -ns=in-path secret/agent/cli", "kv list in-path/secret/agent",
        "kv metadata put -max-versions=3 secret/agent/cli", "kv delete -versions=1 secret/agent/cli")) {
      assertThat(run(quiet.split(" "))).as(quiet).doesNotContain("WARNING! The following warnings");
    }
  }
}
