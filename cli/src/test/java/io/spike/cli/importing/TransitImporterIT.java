package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.MountType;
import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.cli.RealNexus;
import io.spike.cli.output.Format;
import io.spike.testkit.process.DevVault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports the keys of a real Vault. Each test has a mount of its own. */
@ExtendWith(RealNexus.Shared.class)
@Tag("clients")
class TransitImporterIT {
  private static final String TENANT = "vault-keys";
  private static final String BINDING = "'context':'YQ==','associated_data':'Yg=='";

  private static DevVault vault;
  private static HttpClient http;

  private final RealNexus nexus;
  private final String mount;
  private String token = DevVault.ROOT_TOKEN;

  TransitImporterIT(RealNexus nexus) {
    this.nexus = nexus;
    this.mount = "m" + UUID.randomUUID() + "/";
    vault.mount(mount, "transit");
    nexus.admin.call(MountEndpoints.PUT_MOUNT,
        new PutMountRequest(TENANT, mount, "", true, false, MountType.TRANSIT));
  }

  @BeforeAll
  static void startVault(@TempDir Path home) throws IOException {
    vault = new DevVault(home);
    http = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stopVault() {
    if (vault != null) {
      http.close();
      vault.close();
    }
  }

  private TransitImporter importer(ImportReport report, boolean dryRun) {
    return new TransitImporter(
        new VaultApi(new VaultTransport(http, vault.address(), Map.of("X-Vault-Token", token), Duration.ZERO)),
        nexus.admin, report, TENANT, dryRun, mount);
  }

  private TransitImporter.Verification verify() throws Exception {
    return importer(new ImportReport(false), false).verify(_ -> true);
  }

  /** Returns the report. */
  private String importKeys(boolean isComplete, String... expected) throws Exception {
    ImportReport report = new ImportReport(false);
    Set<String> imported = importer(report, false).importKeys(_ -> true);
    report.markComplete();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    report.print(new PrintStream(out, true, UTF_8), Format.JSON);
    assertThat(imported).as(out.toString(UTF_8)).containsExactlyInAnyOrder(expected).isEqualTo(verify().matchingKeys());
    assertThat(report.isFullyImported()).as(out.toString(UTF_8)).isEqualTo(isComplete)
        .isEqualTo(verify().differences().isEmpty());
    return out.toString(UTF_8);
  }

  private String there(String path, String body) {
    return vault.write(mount + path, body);
  }

  private String here(int status, String path, String body) {
    HttpResponse<String> response = nexus.sendVault("POST", TENANT + "/" + mount + path, body, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return response.body();
  }

  private static RawJson field(String response, String name) throws Exception {
    return RawJson.parse(response.getBytes(UTF_8)).members().getOrDefault("data", RawJson.NULL).members()
        .getOrDefault(name, RawJson.NULL);
  }

  /** Encrypts "hi" with the key k, and returns the request that decrypts it. */
  private String encrypt(boolean isHere) throws Exception {
    String body = "{'plaintext':'aGk='," + BINDING + "}";
    return "{'ciphertext':'"
        + field(isHere ? here(200, "encrypt/k", body) : there("encrypt/k", body), "ciphertext").text() + "'," + BINDING
        + "}";
  }

  @ParameterizedTest
  @CsvSource({"256, false", "256, true", "128, false", "128, true"})
  void ciphertextsWorkOnBothSides(int bits, boolean isDerived) throws Exception {
    there("keys/k", "{'exportable':true,'type':'aes" + bits + "-gcm96','derived':" + isDerived + "}");
    String first = encrypt(false);
    assertThat(importer(new ImportReport(true), true).importKeys(_ -> true)).containsExactly("k");
    assertThat(verify().matchingKeys()).isEmpty();
    importKeys(true, "k");
    there("keys/k/rotate", "");
    String expected = there("keys/k/config",
        "{'min_encryption_version':2,'deletion_allowed':true,'auto_rotate_period':'9h'}");
    assertThat(verify().differences()).singleElement().asString().contains("add 1 version and take Vault's settings");
    importKeys(true, "k");

    assertThat(here(200, "decrypt/k", encrypt(false))).contains("aGk=");
    assertThat(there("decrypt/k", encrypt(true))).contains("aGk=");
    here(isDerived ? 400 : 200, "decrypt/k", first.replace("YQ==", "Yw=="));
    String actual = here(200, "keys/k/config", "{}");
    for (String name : List.of("type", "derived", "keys", "min_available_version", "min_encryption_version",
        "deletion_allowed", "auto_rotate_period")) {
      assertThat(field(actual, name).text()).as(name).isEqualTo(field(expected, name).text());
    }

    here(200, "keys/k/rotate", "");
    String local = encrypt(true);
    importKeys(true, "k");
    there("keys/k/rotate", "");
    assertThat(importKeys(false)).contains("rotated both here and in Vault after version 2");
    assertThat(List.of(here(200, "decrypt/k", first), here(200, "decrypt/k", local)))
        .allMatch(body -> body.contains("aGk="));
  }

  @Test
  void disabledVersionsFollowLaterButTrimmedOnesNeverReturn() throws Exception {
    there("keys/k", "{'exportable':true}");
    String first = encrypt(false);
    there("keys/k/rotate", "");
    there("keys/k/config", "{'min_decryption_version':2}");
    assertThat(importKeys(false, "k")).contains("min_decryption_version=1");
    for (int minimum : List.of(1, 2, 1)) {
      there("keys/k/config", "{'min_decryption_version':" + minimum + "}");
      importKeys(true, "k");
      here(minimum == 1 ? 200 : 400, "decrypt/k", first);
    }
    here(200, "keys/k/config", "{'min_decryption_version':2,'min_encryption_version':2}");
    here(200, "keys/k/trim", "{'min_available_version':2}");
    there("keys/k/rotate", "");
    assertThat(importKeys(false, "k")).contains("its settings differ");
    here(400, "decrypt/k", first);
    here(200, "decrypt/k", encrypt(false));
  }

  @Test
  void everyOtherKeyGetsItsNextStep() throws Exception {
    there("keys/k", "{'exportable':true}");
    String local = encrypt(true);
    there("keys/locked", "");
    there("keys/signing", "{'type':'ed25519'}");
    there("keys/chacha", "{'type':'chacha20-poly1305','exportable':true}");
    there("keys/same", "{'derived':true,'convergent_encryption':true,'exportable':true}");
    assertThat(importKeys(false)).contains("a different key", "exportable=true", "keep Vault for signatures",
        "chacha20-poly1305 is not", "convergent");
    here(200, "decrypt/k", local);
    assertThat(vault.send("GET", mount + "keys/locked", "").body()).contains("\"exportable\":false");

    token = "narrow";
    vault.write("auth/token/create", "{'id':'narrow','policies':['narrow']}");
    assertThat(importKeys(false)).contains("let the token list");
    vault.write("sys/policy/narrow", "{'policy':'path \\'+/keys*\\' {capabilities=[\\'read\\',\\'list\\']}'}");
    assertThat(importKeys(false)).contains("may read " + mount + "export/encryption-key/k");
  }
}
