package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The confirmations and exit codes of {@code spike tenant import --prune}. */
@ExtendWith(RealNexus.Shared.class)
class TenantPruneIT {

  private static final String SECRET = "tenants/pruned/db";

  @Test
  void destructionNeedsItsOwnConfirmation(RealNexus source, @TempDir Path directory) throws Exception {
    try (RealNexus destination = new RealNexus(directory)) {
      Path file = directory.resolve("export");
      String export = "tenant export pruned --for " + destination.admin.tenants().importKey() + " --output " + file;
      String prune = "tenant import " + file + " --prune";
      source.run("secret put " + SECRET + " v=1", "secret put " + SECRET + " v=2", "secret put " + SECRET + " v=3",
          export);
      assertThat(destination.run(prune).err()).contains("was not suspended");
      source.run("secret destroy " + SECRET + " --versions 1", "secret delete " + SECRET, export);

      Shell shell = destination.shell();
      assertThat(shell.run("tenant import " + file).exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(shell.run(prune + " --yes --confirm-destroy pruned --dry-run").exitCode())
          .isEqualTo(ExitCode.CONFLICT);
      assertThat(shell.run(prune).exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(shell.run(prune + " --yes --confirm-destroy other").exitCode()).isEqualTo(ExitCode.USAGE);
      shell.terminal = true;
      shell.input = "n\n".getBytes(UTF_8);
      Shell.Result canceled = shell.run(prune);
      assertThat(canceled.exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(canceled.err()).containsPattern("version 1 +yes +destroy it")
          .containsPattern("version 3 +no +delete it");
      assertThat(isReadable(destination, 3)).isTrue();

      Shell.Result partial = shell.run(prune + " --yes -f json");
      assertThat(partial.exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(partial.out()).startsWith("{").contains("\"changed\"", "--confirm-destroy");
      assertThat(isReadable(destination, 3)).isFalse();
      shell.input = "y\ny\n".getBytes(UTF_8);
      assertThat(shell.run(prune).exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(isReadable(destination, 1)).isTrue();
      shell.input = "y\npruned\n".getBytes(UTF_8);
      assertThat(shell.run(prune).exitCode()).isZero();
      assertThat(isReadable(destination, 1)).isFalse();

      source.run("secret destroy " + SECRET + " --versions 2", "tenant suspend pruned", export,
          "tenant resume pruned");
      assertThat(destination.run(prune + " --yes --confirm-destroy pruned").err()).doesNotContain("was not suspended");
      assertThat(isReadable(destination, 2)).isFalse();
    }
  }

  @Test
  void unrevokedPolicyStopsNewValues(RealNexus source, @TempDir Path directory) throws Exception {
    try (RealNexus destination = new RealNexus(directory)) {
      Path file = directory.resolve("export");
      String export = "tenant export kept --for " + destination.admin.tenants().importKey() + " --output " + file;
      String prune = "tenant import " + file + " --prune";
      String get = "secret get tenants/kept/db v";
      source.run("secret put tenants/kept/db v=old", export);
      destination.run(prune);
      try (SpikeClient pilot = destination.client("spike/pilot/scope/tenants/kept")) {
        pilot.putPolicy(new PutPolicyRequest("app", "^spiffe://spike\\.ist/tenants/kept/app$", "^tenants/kept/db$",
            List.of("read"), OptionalLong.empty()));
      }
      source.run("secret put tenants/kept/db v=new", export);

      Shell shell = destination.shell();
      Shell.Result stopped = shell.run(prune + " --yes");
      assertThat(stopped.exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(stopped.out()).contains("policy app");
      assertThat(destination.run(get).out()).contains("old");
      shell.terminal = true;
      shell.input = "yes\n".getBytes(UTF_8);
      assertThat(shell.run(prune).err()).contains("policy app");
      assertThat(destination.run(get).out()).contains("new");
    }
  }

  @Test
  void policyDeletedInSourceGetsNoNewValue(RealNexus source, @TempDir Path directory) throws Exception {
    try (RealNexus destination = new RealNexus(directory);
        SpikeClient pilot = source.client("spike/pilot/scope/tenants/left")) {
      Path file = directory.resolve("export");
      String export = "tenant export left --for " + destination.admin.tenants().importKey() + " --output " + file;
      String get = "secret get tenants/left/db v";
      source.run("secret put tenants/left/db v=old");
      pilot.putPolicy(new PutPolicyRequest("app", "^spiffe://spike\\.ist/tenant/left/app$", "^tenants/left/db$",
          List.of("read"), OptionalLong.empty()));
      source.run(export);
      destination.run("tenant import " + file);
      pilot.deletePolicy("app", OptionalLong.empty());
      source.run("secret put tenants/left/db v=new", export);

      Shell.Result held = destination.shell().run("tenant import " + file);
      assertThat(destination.run(get).out()).contains("old");
      assertThat(held.exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(held.out()).contains("policy app", "--prune");
      destination.run("tenant import " + file + " --prune --yes");
      assertThat(destination.run(get).out()).contains("new");
    }
  }

  private static boolean isReadable(RealNexus nexus, int version) {
    return nexus.shell().run("secret get " + SECRET + " --version " + version).exitCode() == ExitCode.OK;
  }
}
