package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * An incident's preview and {@code who-read} give no all-clear for requests that used a key instead of a secret, or for
 * values that they cannot follow.
 */
@ExtendWith(RealNexus.Shared.class)
class KeyUseReportsIT {

  @Test
  void previewReportsExportedShards(RealNexus nexus, @TempDir Path directory) throws IOException {
    nexus.exportShard(directory.resolve("shard"));
    String preview = "incident open spiffe://spike.ist/spike/pilot/role/recover --dry-run";
    assertThat(nexus.shell().run(preview).out()).contains("root key");
    Shell.Result result = nexus.shell().run(preview + " --all-keys");
    assertThat(result.err()).contains("recovery shards");
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
  }

  @Test
  void whoReadIsIncompleteIfCopiesMayBeMissing(RealNexus nexus) {
    nexus.run("tenant create lost-copies", "secret put tenants/lost-copies/db password=Xk9mQ2vL8pZr4Tw");
    Shell pilot = nexus.shell("spike/pilot/scope/tenants/lost-copies");
    String report = "audit who-read tenants/lost-copies/db";
    assertThat(pilot.run(report).exitCode()).isZero();

    // An auditor may not read values, so it cannot search texts for them.
    Shell auditor = nexus.shell("spike/pilot/scope/tenants/lost-copies/role/auditor");
    Shell.Result result = auditor.run(report);
    assertThat(result.exitCode()).as(result.toString()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(auditor.run(report + " --no-copies").exitCode()).isZero();
  }

  @Test
  void whoReadGivesNoAllClearForUnknownPath(RealNexus nexus) {
    String db = "tenants/mistyped/shop/db";
    nexus.run("tenant create mistyped", "secret put " + db + " k=v");
    for (String path : List.of(db + "/", "/shop/db", db + "b", "tenants/mistyped/shop/", "tenants/mistyped/shop/*",
        "tenants/mistypedd/shop/db", "spike/system/transit/decrypt/mistyped")) {
      Shell.Result result = nexus.shell().run("audit who-read " + path);
      assertThat(result.exitCode()).as(path).isEqualTo(ExitCode.INCOMPLETE);
      assertThat(result.err()).as(path).contains("check its spelling");
    }
    Shell outsider = nexus.shell("spike/pilot/scope/tenants/mistyped/blog");
    for (String path : List.of(db, db + "b")) {
      assertThat(outsider.run("audit who-read " + path).exitCode()).isEqualTo(ExitCode.DENIED);
    }
    String report = "audit who-read --no-copies " + db;
    nexus.run(report, "secret get " + db, "secret delete " + db, report, "secret destroy " + db + " --all --yes");
    // A read reaches the log with the next flush of the journal.
    Awaitility.await().untilAsserted(() -> assertThat(nexus.run(report).out()).contains("superuser"));
  }

  @Test
  void whoReadListsDecryptions(RealNexus nexus) {
    nexus.callVault("POST", "transit/keys/who-read", "{}");
    String ciphertext = nexus.sendVault("POST", "transit/encrypt/who-read", "{'plaintext':'YQ=='}", "").body()
        .replaceFirst("(?s).*\"ciphertext\":\"([^\"]+)\".*", "$1");
    String report = "audit who-read spike/system/transit/decrypt/who-read -f json";
    assertThat(nexus.run(report).out()).doesNotContain("superuser");

    nexus.callVault("POST", "transit/decrypt/who-read", "{'ciphertext':'" + ciphertext + "'}");
    // A batch with one invalid item has an error status, but still returns the other plaintext.
    nexus.sendVault("POST", "transit/decrypt/who-read",
        "{'batch_input':[{'ciphertext':'" + ciphertext + "'},{'ciphertext':'invalid'}]}", "");
    assertThat(nexus.run(report).out()).contains("role/superuser").containsPattern("\"count\": ?2");
    assertThat(nexus.shell().run("audit who-read transit/decrypt/who-read").err())
        .contains("spike/system/transit/decrypt/who-read");
  }

  @Test
  void whoReadListsUsersOfTenantsCipher(RealNexus nexus) {
    nexus.run("policy create --name cipher-pilots --path-pattern ^spike/system/cipher/exec$ --permissions execute"
        + " --spiffeid-pattern ^spiffe://spike\\.ist/spike/pilot/scope/tenants/cipher-[ab]$");
    for (String tenant : List.of("cipher-a", "cipher-b")) {
      nexus.run("tenant create " + tenant);
      Shell pilot = nexus.shell("spike/pilot/scope/tenants/" + tenant);
      pilot.input = new byte[]{1};
      assertThat(pilot.run("cipher encrypt").exitCode()).isZero();
    }
    assertThat(nexus.run("audit who-read spike/system/cipher/exec").out()).contains("cipher-a", "cipher-b");
    String report = "audit who-read tenants/cipher-a/spike/system/cipher/exec";
    for (Shell viewer : List.of(nexus.shell(), nexus.shell("spike/pilot/scope/tenants/cipher-a"))) {
      assertThat(viewer.run(report).out()).contains("scope/tenants/cipher-a").doesNotContain("cipher-b");
    }
    assertThat(nexus.shell("spike/pilot/scope/tenants/cipher-b").run(report).exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(nexus.shell().run("audit who-read tenants/no-cipher/spike/system/cipher/exec").exitCode())
        .isEqualTo(ExitCode.INCOMPLETE);
  }

  @Test
  void bothReportsShowUseOfCipher(RealNexus nexus) {
    nexus.run("policy create --name key-user --spiffeid-pattern ^spiffe://spike\\.ist/key-user$"
        + " --path-pattern ^spike/system/cipher/exec$ --permissions execute");
    Shell user = nexus.shell("key-user");
    user.input = new byte[]{1};
    assertThat(user.run("cipher encrypt").exitCode()).isZero();

    assertThat(nexus.shell().run("incident open spiffe://spike.ist/key-user --dry-run").out()).contains("cipher");
    assertThat(nexus.run("audit who-read spike/system/cipher/exec").out()).contains("key-user");
  }
}
