package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditQuery;
import io.spike.api.Position;
import io.spike.api.audit.AuditFindings;
import io.spike.cli.line.ExitCode;
import io.spike.testkit.InProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proofs of queries that find requests from while their tenant was sealed. */
@Tag("faults")
class SealedTenantProofIT {

  @Test
  void newFormatIsUsedOnlyIfNeeded(@TempDir Path directory) throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("cluster"))) {
      Shell pilot = new Shell((_, _) -> nexus.client("spike/pilot/scope/tenants/acme"));
      nexus.admin.audit().setStorage(0L, false);
      nexus.run("tenant create acme", "tenant seal acme");
      assertThat(pilot.run("policy list").exitCode()).isEqualTo(ExitCode.NOT_READY);
      nexus.run("tenant unseal acme");
      AuditQuery query = AuditQuery.builder().tenant("acme").operation("policy list").build();
      InProcessCluster.await("the request is in the log", () -> !nexus.admin.audit().page(query).records().isEmpty());
      Position at = nexus.admin.audit().page(query).records().getFirst().position();
      String prove = "audit query --from " + at + " --to " + at + " --prove ";

      nexus.run(prove + directory.resolve("all"), prove + directory.resolve("acme") + " --tenant acme");
      assertThat(directory.resolve("all")).content().contains(AuditFindings.FORMAT_2);
      assertThat(directory.resolve("acme")).content().contains(AuditFindings.FORMAT_3);
      assertThat(
          nexus.run("audit verify --log-key " + nexus.admin.logKey().strip() + " " + directory.resolve("acme")).out())
          .contains("policy list");

    }
  }
}
