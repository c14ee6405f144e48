package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike operator import --from-vault}, from a real Vault server. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class VaultServerImportIT {

  private static final int SECRETS = 30;
  private static final int INCOMPLETE = 5;

  private static Map<String, String> superuser = Map.of();

  private final HttpClient http = HttpClient.newHttpClient();
  private String address = "";

  @BeforeAll
  static void fetchEnvironment(ProcessCluster cluster) {
    superuser = cluster.environment();
  }

  @Test
  void importHandlesRateLimitAndNeverWidensPermissions(ProcessCluster cluster, @TempDir Path home)
      throws Exception {
    try (http; HeldPorts ports = new HeldPorts()) {
      try (ExternalServer _ = startVault(home, ports.next())) {
        await().atMost(Duration.ofSeconds(30))
            .untilAsserted(() -> write("secret/data/app/admin", "{'data':{'v':'admin'}}"));
        for (int i = 1; i < SECRETS; i++) {
          write("secret/data/web/" + i, "{'data':{'v':'" + i + "'}}");
        }
        write("sys/mounts/kv", "{'type':'kv','options':{'version':'2'}}");
        await().atMost(Duration.ofSeconds(30))
            .untilAsserted(() -> write("kv/data/shop", "{'data':{'v':'from-kv'}}"));
        String ca = Files.readString(Path.of(Objects.requireNonNull(superuser.get("VAULT_CACERT"))));
        write("sys/auth/cert", "{'type':'cert'}");
        policy("web", "");
        policy("app", "path '/secret/data/app/admin' { capabilities = ['deny'] }");
        role("web", "web", ca, "");
        role("app", "app", ca, "");
        role("organization", "web", ca, ",'allowed_organizations':'acme'");
        role("pinned", "web", leaf(cluster), "");
        write("sys/quotas/rate-limit/slow", "{'path':'secret/','rate':15}");

        Spike.Result result = importInto("from-vault", "-f", "json");
        assertThat(result.status()).as(result.err()).isEqualTo(INCOMPLETE);
        try (ProcessCluster.Client client = cluster.client()) {
          assertThat(IntStream.range(1, SECRETS))
              .allMatch(i -> client.spike().get("tenants/from-vault/secret/web/" + i) != null);
        }
        assertThat(result.out()).contains(
            "also require allowed_organizations", "also require a pinned certificate");
        assertThat(get(cluster, "web", "web/7").orFail().out()).contains("v: 7");
        assertThat(get(cluster, "app", "app/admin").status()).isEqualTo(3);
        assertThat(get(cluster, "pinned", "web/7").status()).isEqualTo(3);

        assertThat(result.out().replaceAll("\\s", ""))
            .contains("\"mounts\":{\"carried\":2,\"alreadyThere\":0,\"notCarried\":0,\"paths\":[\"kv/\",\"secret/\"]}");
        assertThat(vault(home, "kv", "get", "-field=v", "kv/shop")).isEqualTo("from-kv");
        InProcessCli.run(superuser, "mount", "put", "team/kv", "kv", "--tenant", "from-vault").orFail();
        InProcessCli.run(superuser, "mount", "delete", "kv", "--tenant", "from-vault").orFail();
        assertThat(InProcessCli.run(superuser, "mount", "list", "--tenant", "from-vault").orFail().out())
            .isEqualTo("PATH      FOLDER\nsecret/   secret/\nteam/kv/  kv/\n");
        vault(home, "kv", "put", "team/kv/cart", "v=new");
        assertThat(vault(home, "kv", "list", "-mount=team/kv").lines()).containsExactly("Keys", "----", "cart",
            "shop");
      }
    }
  }

  @Test
  void separateImportsNeverOpenOneMountToAnothersRole(ProcessCluster cluster, @TempDir Path home) throws Exception {
    try (http; HeldPorts ports = new HeldPorts(); ExternalServer _ = startVault(home, ports.next())) {
      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> write("secret/data/prod/app", "{'data':{'v':'app'}}"));
      write("sys/auth/cert", "{'type':'cert'}");
      String ca = Files.readString(Path.of(Objects.requireNonNull(superuser.get("VAULT_CACERT"))));
      policy("prod", "");
      role("shop", "prod", ca, "");
      write("sys/mounts/prod", "{'type':'kv'}");
      write("sys/policies/acl/dba", "{'policy':'path \\'prod/*\\' { capabilities = [\\'read\\', \\'list\\'] }'}");
      role("dba", "dba", ca, "");
      write("prod/app", "{'v':'same name'}");
      SoftAssertions softly = new SoftAssertions();

      for (List<String> mounts : List.of(List.of("secret", "prod"), List.of("prod", "secret"))) {
        String tenant = mounts.getFirst() + "-first";
        mounts.forEach(mount -> importInto(tenant, "--mount", mount).orFail());
        softly.assertThat(List.of("secret/prod/app", "prod/app"))
            .filteredOn(path -> canRead(cluster, "shop", tenant + "/" + path)).containsExactly("secret/prod/app");
        softly.assertThat(List.of("secret/prod/app", "prod/app"))
            .filteredOn(path -> canRead(cluster, "dba", tenant + "/" + path)).containsExactly("prod/app");
      }
      softly.assertAll();
    }
  }

  @Test
  void reportListsWhatStaysBehindAndWhatVaultHasRemoved(@TempDir Path home) throws Exception {
    try (http; HeldPorts ports = new HeldPorts(); ExternalServer _ = startVault(home, ports.next())) {
      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> write("secret/data/web/db", "{'data':{'v':'1'}}"));
      write("secret/data/old/db", "{'data':{'v':'1'}}");
      write("sys/auth/approle", "{'type':'approle','config':{'default_lease_ttl':'2m','max_lease_ttl':'5m'}}");
      for (String name : List.of("web", "old")) {
        policy(name, "path 'secret/metadata/old/db' { capabilities = ['list'] }");
        write("auth/approle/role/" + name, "{'token_policies':'" + name + "'}");
      }
      SoftAssertions softly = new SoftAssertions();
      Spike.Result first = importInto("inventory");
      softly.assertThat(first.status()).as(first.out()).isZero();
      softly.assertThat(
          InProcessCli.run(superuser, "auth", "issuer", "get", "approle", "--tenant", "inventory", "-f", "json")
              .orFail().out().replaceAll("\\s", ""))
          .contains("\"ttlSeconds\":120", "\"maxTtlSeconds\":300");

      write("sys/mounts/sops", "{'type':'transit'}");
      write("sops/keys/orders", "{}");
      write("sys/mounts/pki", "{'type':'pki'}");
      write("sys/policies/acl/signer", "{'policy':'path \\'pki/*\\' { capabilities = [\\'update\\'] }'}");
      write("sys/auth/userpass", "{'type':'userpass'}");
      write("auth/userpass/users/signer", "{'password':'unused','token_policies':'signer'}");
      Spike.Result selected = importInto("inventory", "--mount", "secret");
      softly.assertThat(selected.status()).as(selected.out()).isZero();

      policy("web",
          "path 'sops/sign/orders' { capabilities = ['update'] } path 'secret/destroy/tmp/*' { capabilities = ['update'] }");
      write("auth/userpass/users/ann", "{'password':'unused','token_policies':'web'}");
      write("identity/group", "{'name':'sre','policies':['web']}");
      write("auth/approle/role/web", "{'token_ttl':'1m'}");
      write("auth/approle/role/retired", "{'role_id':'retired','token_policies':'web'}");
      write("identity/entity-alias", "{'name':'retired','canonical_id':'%s','mount_accessor':'%s'}".formatted(
          field(send("POST", "identity/entity", "{'name':'retired','disabled':true}"), "id"),
          field(send("GET", "sys/auth/approle", ""), "accessor")));
      for (String path : List.of("auth/approle/role/old", "sys/policies/acl/old", "secret/metadata/old/db")) {
        send("DELETE", path, "");
      }
      InProcessCli.run(superuser, "secret", "put", "tenants/inventory/secret/written-here", "v=1").orFail();

      Spike.Result repeated = importInto("inventory");
      softly.assertThat(repeated.status()).isEqualTo(INCOMPLETE);
      softly.assertThat(repeated.out())
          .contains("transit key sops/orders", "mount pki/", "auth method userpass/", "auth/userpass/users/ann",
              "group sre", "its entity is disabled",
              "update on 'secret/destroy/tmp/*'", "update on 'sops/sign/orders'",
              "token lifetimes of role approle/web", "AppRole role approle/old", "policy vault/approle/old",
              "secret secret/old/db")
          .doesNotContain("written-here", "cubbyhole", "workload/approle/retired");
      selected = importInto("inventory", "--mount", "secret");
      send("DELETE", "sys/auth/approle", "");
      softly.assertThat(importInto("inventory").out()).contains("AppRole role approle/web");
      softly.assertThat(selected.out() + selected.err())
          .contains("auth/userpass/users/ann", "group sre", "secret secret/old/db").doesNotContain("signer", "sops");
      softly.assertAll();
    }
  }

  private static String field(String response, String name) {
    return response.replaceFirst("(?s).*?\"" + name + "\":\"([^\"]+)\".*", "$1");
  }

  private ExternalServer startVault(Path home, int port) throws Exception {
    address = "http://127.0.0.1:" + port;
    return ExternalServer.start(home, port, "vault", "server", "-dev", "-dev-no-store-token", "-dev-root-token-id=root",
        "-dev-listen-address=127.0.0.1:" + port);
  }

  private Spike.Result importInto(String tenant, String... flags) {
    Map<String, String> environment = new HashMap<>(superuser);
    environment.putAll(Map.of("VAULT_TOKEN", "root", "VAULT_CACERT", ""));
    return InProcessCli.run(environment,
        Stream
            .of(List.of("operator", "import", "--from-vault", address),
                tenant.isEmpty() ? List.<String>of() : List.of("--to-tenant", tenant), List.of(flags))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  private static boolean canRead(ProcessCluster cluster, String workload, String path) {
    return InProcessCli.runAs(cluster, "spiffe://spike.ist/imported/" + workload, "secret", "get", "tenants/" + path)
        .status() == 0;
  }

  /** Runs Vault's CLI against the cluster, in the namespace of the import. */
  private static String vault(Path home, String... arguments) throws Exception {
    ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of("vault"), Stream.of(arguments)).toList());
    command.environment().putAll(superuser);
    command.environment().putAll(Map.of("HOME", home.toString(), "VAULT_NAMESPACE", "from-vault"));
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static Spike.Result get(ProcessCluster cluster, String workload, String path) {
    return InProcessCli.runAs(cluster, "spiffe://spike.ist/imported/" + workload, "secret", "get",
        "tenants/from-vault/secret/" + path);
  }

  private static String leaf(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      return "-----BEGIN CERTIFICATE-----\n"
          + Base64.getEncoder().encodeToString(client.identity().current().chain().getFirst().getEncoded())
          + "\n-----END CERTIFICATE-----\n";
    }
  }

  private void policy(String folder, String more) throws Exception {
    String rules = "path '/secret/data/%1$s/*' { capabilities = ['read'] } path 'secret/metadata/%1$s/*' { capabilities = ['list'] } "
        .formatted(folder) + more;
    write("sys/policies/acl/" + folder, "{'policy':'" + rules.replace("'", "\\'") + "'}");
  }

  private void role(String name, String policy, String certificate, String more) throws Exception {
    write("auth/cert/certs/" + name, "{'allowed_uri_sans':'spiffe://spike.ist/imported/" + name + "','token_policies':'"
        + policy + "','certificate':'" + certificate.replace("\r", "").replace("\n", "\\n") + "'" + more + "}");
  }

  /** Single quotes in {@code json} are converted to double quotes. */
  private void write(String path, String json) throws Exception {
    send("POST", path, json);
  }

  private String send(String method, String path, String json) throws Exception {
    HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(address + "/v1/" + path))
        .header("X-Vault-Token", "root").method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
        .build(),
        HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
    return response.body();
  }
}
