package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exit codes of {@code spike status} against a real node. */
@Tag("faults")
class StatusCheckIT {

  private static void awaitCheck(RealNexus nexus, int exitCode, String text) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      Result result = nexus.shell().run("status --check");
      assertThat(result.out()).contains(text);
      assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
    });
  }

  @Test
  void checkPassesOnlyWhileClusterIsProtectedAndServes(@TempDir Path data) throws Exception {
    // The disk of the test machine may be nearly full.
    try (RealNexus nexus = new RealNexus(data,
        Map.of("SPIKE_ACCEPTED_PROBLEMS", "backup-on-data-disk,sealed-after-restart,no-redundancy,disk-low",
            "SPIKE_NEXUS_BACKUP_TARGET", Files.createDirectory(data.resolve("target")).toString()),
        true)) {
      nexus.run("secret put db password=x", "audit storage set --size-limit 0 --yes", "status");
      awaitCheck(nexus, ExitCode.CHANGES, "CRITICAL  shards-not-exported: ");

      nexus.exportShard(data.resolve("shard"));
      awaitCheck(nexus, ExitCode.OK,
          "Problems  none\nAccepted  backup-on-data-disk, sealed-after-restart, no-redundancy");

      nexus.run("operator seal --yes");
      awaitCheck(nexus, ExitCode.NOT_READY, "Next: spike operator unseal");
      assertThat(nexus.shell().run("status").exitCode()).isEqualTo(ExitCode.NOT_READY);

      // No node is ready, but the commands for a repair must work.
      nexus.run("operator members list", "operator unseal", "secret get db");
      awaitCheck(nexus, ExitCode.OK, "Problems  none");
    }
  }
}
