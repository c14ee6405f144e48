package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everyday mistakes with the secret commands are prevented or reported. */
@ExtendWith(RealNexus.Shared.class)
class SecretMistakesIT {

  @ParameterizedTest
  @ValueSource(strings = {"put password=hunter2 user=app", "patch DB_PASS=hunter2 user=app", "put apiKey=hunter2/x a=b",
      "put DB=postgres://app:hunter2@db/shop a=b", "put stripe=sk_live_hunter2_51H8xQ2eZvKYlo2C a=b",
      "put token=hunter2 --generate other", "put password=hunter2"})
  void forgottenPathDoesNotLogValue(String command, RealNexus nexus) {
    Shell.Result result = nexus.shell().run("secret " + command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("path").doesNotContain("hunter2");
    // This report flushes the journals.
    nexus.shell().run("audit blast-radius spiffe://spike.ist/nobody");
    assertThat(nexus.shell().run("audit query --group-by path").out()).doesNotContain("hunter2");
  }

  @Test
  void pathWithEqualsSignStillWorks(RealNexus nexus) {
    assertThat(nexus.shell().run("secret put env=prod/db a=b").err()).contains("looks like key=value", "--yes");
    assertThat(nexus.shell().run("secret get env=prod/db").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    nexus.run("secret put env=prod/db a=b --yes");
    assertThat(nexus.run("secret put env=prod/db a=c").err()).isEmpty();
    assertThat(nexus.run("secret put ldap/key=admin a=b").err()).isEmpty();
    assertThat(nexus.run("secret put token=ci a=b --yes", "secret patch token=ci a=c").err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "undelete", "destroy"})
  void mistypedVersionIsReported(String command, RealNexus nexus) {
    String path = "mistyped/" + command;
    nexus.run("secret put " + path + " a=1", "secret put " + path + " a=2", "secret delete " + path + " -v 1");
    String change = "secret " + command + " " + path + " -v ";

    assertThat(nexus.run(change + "1,3,9").err()).contains("versions 3, 9 do not exist");
    assertThat(nexus.run("secret destroy " + path + " -v 9").err()).contains("version 9 does not exist");
    assertThat(nexus.run("secret destroy " + path + " -v 1,2").err()).doesNotContain("not exist");
  }

  @Test
  void retryStillReportsSkippedVersion(RealNexus nexus) {
    nexus.run("secret put mistyped/retried a=1");
    String destroy = "secret destroy mistyped/retried -v 2 --request-id " + UUID.randomUUID();

    assertThat(nexus.run(destroy, "secret put mistyped/retried a=2", destroy).err())
        .contains("version 2 does not exist");
    assertThat(nexus.run("secret get mistyped/retried a").out()).startsWith("2");
  }

  @Test
  void declinedWriteFails(RealNexus nexus) {
    Shell shell = nexus.shell();
    shell.terminal = true;
    shell.input = new byte[]{'n', '\n'};
    Shell.Result result = shell.run("secret put user=declined a=b");
    assertThat(result.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(result.err()).contains("Continue?");
    assertThat(nexus.shell().run("secret get user=declined").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --label team=web"})
  void overwriteNamesDroppedKeys(String attributes, RealNexus nexus) {
    String folder = "promotion" + attributes.length();
    nexus.run("secret put " + folder + "/staging/web DB=a FLAG=b" + attributes,
        "secret put " + folder + "/prod/web DB=c STRIPE=d");
    String paths = " -r " + folder + "/staging " + folder + "/prod";

    assertThat(nexus.shell().run("secret copy" + paths).err()).contains("would lose these keys: STRIPE");
    assertThat(nexus.run("secret move" + paths + " --overwrite --dry-run").err())
        .contains(folder + "/prod/web would lose these keys: STRIPE");
    assertThat(nexus.run("secret copy" + paths + " --overwrite").err())
        .contains("drops these keys of the previous version: STRIPE", "rollback " + folder + "/prod/web -v 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "destroy"})
  void removingNewestVersionReportsWhatVaultClientsGet(String verb, RealNexus nexus) {
    String path = "undo/" + verb;
    String rollback = "secret rollback " + path + " -v 1";
    nexus.run("secret put " + path + " k=good", "secret put " + path + " k=typo");

    assertThat(nexus.run("secret " + verb + " " + path + " -v 2").err()).contains("Vault clients get 404", rollback);
    assertThat(nexus.sendVault("GET", "secret/data/" + path, "", "").statusCode()).isEqualTo(404);
    nexus.run(rollback);
    assertThat(nexus.sendVault("GET", "secret/data/" + path, "", "").body()).contains("good");
    assertThat(nexus.run("secret " + verb + " " + path + " -v 1").err()).doesNotContain("404");
  }
}
