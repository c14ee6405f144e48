package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.endpoint.RotationEndpoints;
import io.spike.cli.Shell.Result;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationListTest {

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  @ParameterizedTest
  @CsvSource({"ok, 9", "failed, 10", "overdue, 10"})
  void skippedTenantDoesNotHideFailedRule(String state, int exitCode) {
    nexus.respond(RotationEndpoints.LIST_ROTATIONS.target(), 200,
        "{'rotations':[{'path':'db','rule':{'keys':['k']},'state':'" + state
            + "'}],'next':'','skippedTenants':['acme']}");
    Result result = nexus.shell().run("secret rotation list --check");
    assertThat(result.exitCode()).as(result.err()).isEqualTo(exitCode);
    assertThat(result.err()).contains("missing: acme");
  }
}
