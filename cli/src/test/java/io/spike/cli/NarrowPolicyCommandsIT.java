package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealNexus.Shared.class)
class NarrowPolicyCommandsIT {

  @Test
  void exclusionsSurviveGetAndApplyAndTheirRemovalNeedsYes(RealNexus nexus) {
    nexus.run("tenant create except-cli");
    Shell pilot = nexus.shell("spike/pilot/scope/tenants/except-cli");
    String flags = " --name p --spiffeid-pattern ^spiffe://a/b$ --path-pattern ^.*$ --permissions get";
    pilot.run("policy create" + flags + " --exclude-pattern ^b{1,2}$ --exclude-pattern ^a$");
    assertThat(pilot.run("policy get p").out()).contains("Exclude Pattern: ^b{1,2}$", "Permissions: get\n");
    for (String command : List.of("get p -f yaml", "get p -f json", "list -f yaml", "list -f json")) {
      pilot.input = pilot.run("policy " + command).out().getBytes(StandardCharsets.UTF_8);
      assertThat(pilot.run("policy apply -f - --dry-run").out()).as(command).isEqualTo("  p\n");
    }
    assertThat(pilot.run("policy apply --dry-run" + flags).out())
        .isEqualTo("~ p\n    - excludePatterns: ^b{1,2}$, ^a$\n");
    String withoutOne = "policy apply" + flags + " --exclude-pattern ^b{1,2}$";
    assertThat(pilot.run(withoutOne).err()).contains("removes the exclusion ^a$", "--yes");
    pilot.input = pilot.run("config export --kind Policy").out().replace("^a$", "^c$").getBytes(StandardCharsets.UTF_8);
    assertThat(pilot.run("config apply -f -").err()).contains("--yes");
    assertThat(pilot.run("policy get p").out()).contains("^a$");
    assertThat(pilot.run(withoutOne + " --yes").exitCode()).isZero();
    assertThat(pilot.run("policy get p").out()).doesNotContain("^a$");
  }

  @Test
  void eachCommandNeedsOnlyItsOwnPermission(RealNexus nexus) {
    nexus.run("secret put tenants/narrow-cli/db password=a");
    for (String action : List.of("delete", "undelete", "get")) {
      nexus.shell("spike/pilot/scope/tenants/narrow-cli").run(
          "policy apply --name p --spiffeid-pattern ^spiffe://[^/]+/narrow$ --path-pattern ^db$ --permissions "
              + action);
      Shell.Result result = nexus.shell("narrow").run("secret " + action + " tenants/narrow-cli/db");
      assertThat(result.exitCode()).as("%s: %s", action, result.err()).isZero();
    }
  }
}
