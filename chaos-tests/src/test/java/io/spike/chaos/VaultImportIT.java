package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Tls;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code spike operator import --from-vault}, with the cluster's own Vault API as the source. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class VaultImportIT {

  private static final String SECRET = "/db/creds of 100%";
  private static final int INCOMPLETE = 5;

  @Test
  void importKeepsVersionNumbersAndIsIdempotent(ProcessCluster cluster) throws Exception {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    assertThat(environment).containsKeys("VAULT_ADDR", "VAULT_CACERT", "VAULT_TOKEN");
    environment.put("VAULT_NAMESPACE", "leaves");
    for (String value : List.of("1", "2", "3")) {
      Spike.run(environment, "secret", "put", "tenants/leaves" + SECRET, "v=" + value).orFail();
    }
    Spike.run(environment, "secret", "delete", "tenants/leaves" + SECRET, "--versions", "2").orFail();

    assertThat(importPartially(environment, "--dry-run")).contains("\"carried\":2,\"alreadyThere\":0,\"notCarried\":1");
    assertThat(Spike.run(environment, "secret", "get", "tenants/comes/secret" + SECRET).status()).as("after a dry run")
        .isNotZero();
    assertThat(importPartially(environment)).contains("\"carried\":2,\"alreadyThere\":0,\"notCarried\":1")
        .contains("itisdeletedinthesource");
    assertThat(Spike.run(environment, "secret", "get", "tenants/comes/secret" + SECRET).orFail().out())
        .contains("v: 3");
    assertThat(importPartially(environment)).contains("\"carried\":0,\"alreadyThere\":2,\"notCarried\":1");
  }

  @Test
  void importedSecretKeepsSourceVersionLimit(ProcessCluster cluster) throws Exception {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("VAULT_NAMESPACE", "few");
    Spike.run(environment, "secret", "put", "tenants/few/one", "v=1").orFail();
    run(environment).orFail();
    for (String value : List.of("2", "3")) {
      Spike.run(environment, "secret", "put", "tenants/comes/secret/one", "v=" + value).orFail();
    }
    for (String version : List.of("1", "2", "3")) {
      assertThat(
          Spike.run(environment, "secret", "get", "tenants/comes/secret/one", "--version", version).orFail().out())
          .contains("v: " + version);
    }
  }

  @Test
  @Tag("nightly")
  void importOfDeletedSecretKeepsOlderVersions(ProcessCluster cluster) throws Exception {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("VAULT_NAMESPACE", "ended");
    for (String value : List.of("1", "2", "3")) {
      Spike.run(environment, "secret", "put", "tenants/ended/old", "v=" + value).orFail();
    }
    Spike.run(environment, "secret", "delete", "tenants/ended/old", "--versions", "3").orFail();
    String old = "tenants/comes/secret/old";
    assertThat(importPartially(environment, "--dry-run")).contains("\"carried\":2,\"alreadyThere\":0,\"notCarried\":1");
    assertThat(Spike.run(environment, "secret", "metadata", "get", old).status()).as("after a dry run").isNotZero();
    assertThat(importPartially(environment)).contains("\"carried\":2,\"alreadyThere\":0,\"notCarried\":1")
        .contains("itismarkedasdestroyedinthiscluster");
    assertThat(importPartially(environment)).contains("\"carried\":0,\"alreadyThere\":2,\"notCarried\":1");
    assertThat(Spike.run(environment, "secret", "get", old, "--version", "2").orFail().out()).contains("v: 2");
    Spike.run(environment, "secret", "put", old, "v=4").orFail();
    assertThat(Spike.run(environment, "secret", "get", old, "--version", "4").orFail().out()).contains("v: 4");
    assertThat(importPartially(environment)).as("an import after a local write")
        .contains("\"carried\":0,\"alreadyThere\":2");
  }

  @Test
  void repeatedImportKeepsAndReportsLocalMetadataChanges(ProcessCluster cluster) throws Exception {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("VAULT_NAMESPACE", "said");
    Spike.run(environment, "secret", "put", "tenants/said/terms", "v=1").orFail();
    vault(cluster, "said", "{\"max_versions\":12,\"custom_metadata\":{\"owner\":\"web\"}}");
    run(environment).orFail();
    assertThat(vault(cluster, "comes", "")).contains("\"max_versions\":12", "{\"owner\":\"web\"}");
    run(environment).orFail();

    vault(cluster, "comes", "{\"max_versions\":50,\"custom_metadata\":null}");
    assertThat(importPartially(environment, "--dry-run"))
        .contains("custom_metadata,max_versions=12;thisclusterhasdifferent");
    assertThat(importPartially(environment)).contains("custom_metadata,max_versions=12;thisclusterhasdifferent");
    assertThat(vault(cluster, "comes", "")).contains("\"max_versions\":50", "\"custom_metadata\":null");
  }

  /** Reads the metadata of the secret {@code terms} through the Vault API, or updates it if {@code json} is not empty. */
  private static String vault(ProcessCluster cluster, String tenant, String json) throws Exception {
    try (ProcessCluster.Client caller = cluster.client();
        HttpClient http = HttpClient.newBuilder()
            .sslContext(Tls.client(caller.identity(), id -> id.path().startsWith("/spike/nexus")))
            .sslParameters(Tls.parameters()).build()) {
      URI node = URI.create(caller.spike().cluster().nodes().getFirst().address());
      HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve("/v1/" + tenant + "/secret/metadata/terms"));
      HttpResponse<String> response = http.send(
          (json.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(json))).build(),
          HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(json.isEmpty() ? 200 : 204);
      return response.body();
    }
  }

  private static String importPartially(Map<String, String> environment, String... more) {
    Spike.Result result = run(environment, more);
    assertThat(result.status()).as(result.err()).isEqualTo(INCOMPLETE);
    return result.out().replaceAll("\\s", "");
  }

  private static Spike.Result run(Map<String, String> environment, String... more) {
    List<String> command = new ArrayList<>(List.of("operator", "import", "--from-vault",
        Objects.requireNonNull(environment.get("VAULT_ADDR")), "--mount", "secret", "--to-tenant", "comes", "-f",
        "json"));
    command.addAll(List.of(more));
    return Spike.run(environment, command.toArray(String[]::new));
  }
}
