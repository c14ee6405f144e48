package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified sops, {@code vault} and hvac on the transit engine. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class TransitClientsIT {

  @TempDir
  Path home;

  private final Map<String, String> environment = new HashMap<>();

  private void logIn(TestCluster cluster, String tenant) throws Exception {
    Files.writeString(home.resolve("ca.pem"), "-----BEGIN CERTIFICATE-----\n"
        + Base64.getMimeEncoder().encodeToString(cluster.authority().x509Bundle().getFirst().getEncoded())
        + "\n-----END CERTIFICATE-----\n");
    String token = VaultCalls.text(
        VaultCalls.call(cluster.client(0, TransitCaller.pilotId(tenant)), 200, "POST", "auth/cert/login", ""), "auth",
        "client_token");
    environment.putAll(Map.of("HOME", home.toString(), "VAULT_ADDR", cluster.vaultAddress(0).toString(), "VAULT_CACERT",
        "ca.pem", "VAULT_TOKEN", token, "SOPS_DISABLE_VERSION_CHECK", "true"));
  }

  private String run(int status, String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile())
        .redirectOutput(home.resolve("out").toFile()).redirectError(home.resolve("err").toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("VAULT_") || name.startsWith("SOPS_"));
    builder.environment().putAll(environment);
    Process process = Prerequisites.start(builder);
    try {
      assertThat(process.waitFor(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String errors = Files.readString(home.resolve("err"));
    assertThat(process.exitValue()).as(errors).isEqualTo(status);
    return status == 0 ? Files.readString(home.resolve("out")) : errors;
  }

  private String sops(int status, String arguments) throws Exception {
    return run(status, ("sops --disable-version-check " + arguments).split(" "));
  }

  private String vault(int status, String arguments) throws Exception {
    return run(status, ("vault " + arguments).split(" "));
  }

  @Test
  void sopsEncryptsDecryptsAndRotates(TestCluster cluster) throws Exception {
    logIn(cluster, "transit-sops");
    TransitCaller pilot = TransitCaller.pilot(cluster, 0, "transit-sops");
    pilot.call(200, "POST keys/sops", "");
    Path file = Files.writeString(home.resolve("db.yaml"), "password: hunter2\n");
    sops(0, "encrypt --hc-vault-transit " + cluster.vaultAddress(0) + "/v1/transit-sops/transit/keys/sops -i db.yaml");
    assertThat(file).content().contains("vault:v1:").doesNotContain("hunter2");
    Files.copy(file, home.resolve("old.yaml"));

    pilot.rotate("sops");
    sops(0, "rotate -i db.yaml");
    pilot.call(200, "POST keys/sops/config", "{'min_decryption_version':2}");
    assertThat(sops(0, "decrypt db.yaml")).isEqualTo("password: hunter2\n");
    assertThat(sops(128, "decrypt old.yaml")).contains("Failed to get the data key");
  }

  @Test
  @Tag("nightly")
  void vaultCommandUsesKeys(TestCluster cluster) throws Exception {
    logIn(cluster, "transit-cli");
    environment.put("VAULT_NAMESPACE", "transit-cli");
    vault(0, "secrets enable transit");
    vault(0, "write -f transit/keys/k");
    assertThat(vault(0, "secrets list")).contains("transit/");
    assertThat(vault(0, "list transit/keys")).endsWith("\nk\n");
    String ciphertext = vault(0, "write -field=ciphertext transit/encrypt/k plaintext=aGk=");
    vault(0, "write -f transit/keys/k/rotate");
    assertThat(vault(0, "read -field=latest_version transit/keys/k")).isEqualTo("2");
    assertThat(vault(0, "write -field=plaintext transit/decrypt/k ciphertext=" + ciphertext)).isEqualTo("aGk=");
    assertThat(vault(2, "delete transit/keys/k")).contains("deletion_allowed=true");
    vault(0, "write transit/keys/k/config deletion_allowed=true");
    vault(0, "delete transit/keys/k");
    assertThat(vault(3, "transit import transit/keys/k " + Base64.getEncoder().encodeToString(new byte[32])))
        .contains("this transit operation is not supported");
  }

  @Test
  @Tag("nightly")
  void hvacUsesKeys(TestCluster cluster) throws Exception {
    Prerequisites.requireCommand("hvac", "python3", "-c", "import hvac");
    logIn(cluster, "transit-hvac");
    assertThat(run(0, "python3", "-c", """
        import hvac, os
        transit = hvac.Client(url=os.environ["VAULT_ADDR"], verify="ca.pem", namespace="transit-hvac").secrets.transit
        transit.create_key("k", key_type="aes256-gcm96", exportable=False)
        old = transit.encrypt_data("k", "aGk=")["data"]["ciphertext"]
        transit.rotate_key("k")
        new = transit.rewrap_data("k", old)["data"]["ciphertext"]
        transit.update_key_configuration("k", min_decryption_version=2, deletion_allowed=True)
        transit.update_key_configuration("k", min_encryption_version=2)
        transit.trim_key("k", 2)
        print(transit.decrypt_data("k", batch_input=[{"ciphertext": new}])["data"]["batch_results"][0]["plaintext"])
        key = transit.generate_data_key("k", "plaintext")["data"]
        print(transit.decrypt_data("k", key["ciphertext"])["data"]["plaintext"] == key["plaintext"])
        print(transit.list_keys()["data"]["keys"], list(transit.read_key("k")["data"]["keys"]))
        transit.delete_key("k")
        """)).isEqualTo("aGk=\nTrue\n['k'] ['2']\n");
  }
}
