package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that change what a rotation rule manages. */
@ExtendWith(RealNexus.Shared.class)
class ManagedKeysIT {
  private static final String WARNING = "a rotation rule manages";

  /** Creates {@code db} with a rule and two versions, and {@code other}. Returns their folder. */
  private static String createSecrets(RealNexus nexus) {
    String at = "tenants/managed-" + UUID.randomUUID() + "/";
    nexus.run("secret put " + at + "other password=other", "secret put " + at + "db password=one",
        "secret put " + at + "db password=two", "secret rotation set " + at + "db --key password");
    return at;
  }

  private static Shell.Result decline(RealNexus nexus, String command) {
    Shell terminal = nexus.shell();
    terminal.terminal = true;
    terminal.input = "n\n".getBytes(UTF_8);
    return terminal.run(command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret put @db password=x", "secret put @db password=x --label a=b",
      "secret patch @db --generate password", "secret patch @db --remove password", "secret rollback @db -v 1",
      "secret delete @db", "secret destroy @db --all", "secret delete -r @",
      "secret copy @other @db --overwrite", "secret move @other @db --overwrite", "apply --prune -f FILE"})
  void changeNeedsConfirmation(String template, RealNexus nexus, @TempDir Path directory) throws IOException {
    String at = createSecrets(nexus);
    Path file = Files.writeString(directory.resolve("secrets.yaml"),
        "folder: " + at + "\nsecrets: {other: {value: {password: other}}}");
    String command = template.replace("@", at).replace("FILE", file.toString());

    Shell.Result scripted = nexus.shell().run(command);
    assertThat(scripted.exitCode()).as(scripted.toString()).isEqualTo(ExitCode.USAGE);
    assertThat(scripted.err()).contains(WARNING, "--yes");
    Shell.Result declined = decline(nexus, command);
    assertThat(declined.err()).contains(WARNING, "password");
    // Deleting a folder has a prompt of its own.
    assertThat(template.contains(" -r ") ? declined.out() : declined.err())
        .contains(template.contains(" -r ") ? "canceled" : "Nothing was changed");
    assertThat(nexus.admin.readMetadata(at + "db").currentVersion()).isEqualTo(2);

    assertThat(decline(nexus, command + " --yes").err()).contains(WARNING);
    assertThat(nexus.admin.readMetadata(at + "db").currentVersion()).isNotEqualTo(2);
  }

  @Test
  void harmlessChangesAreNotPrompted(RealNexus nexus) {
    String at = createSecrets(nexus);
    for (String command : List.of("patch @db host=a", "delete @db -v 1", "undelete @db -v 1", "put @new password=a")) {
      Shell.Result result = decline(nexus, "secret " + command.replace("@", at));
      assertThat(result.out()).as(command).isEqualTo("OK\n");
      assertThat(result.err()).as(command).doesNotContain(WARNING);
    }
    nexus.run("secret patch " + at + "db host=b");
  }

  @Test
  void folderCommandsWarnAndSkipPendingValues(RealNexus nexus) {
    String at = createSecrets(nexus);
    String pending = at + "spike-rotator/db";
    String restore = "tenant restore " + at + " --as-of " + Instant.now();
    nexus.run("secret put " + pending + " new=x", "secret patch " + at + "db password=x --yes");

    for (String command : List.of(restore, "secret delete -r " + at)) {
      Shell.Result preview = nexus.shell().run(command + " --dry-run");
      assertThat(preview.out()).contains(at + "db").doesNotContain(pending);
      assertThat(preview.err()).contains(WARNING, "spike-rotator/");
      nexus.run(command + " --yes");
    }
    nexus.run("secret put " + at + "other a=b", "secret move -r " + at + " tenants/managed-moved");
    assertThat(nexus.admin.readMetadata(pending).currentVersion()).isOne();
  }
}
