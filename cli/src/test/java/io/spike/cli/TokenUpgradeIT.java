package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.cli.line.ExitCode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens and token creation across the rise from feature level 7. */
@Tag("slow")
class TokenUpgradeIT {

  /** The format of a service token from a login in 0.4.0. */
  private static final byte LEVEL_7_FORMAT = 0x11;

  @Test
  void roleThatCreatedTokensHoldsLevelAndOldTokensKeepWorking(@TempDir Path directory) throws Exception {
    try (RealNexus nexus = RealNexus.atFeatureLevel(directory, 7)) {
      nexus.run("auth issuer create approle --approle", "auth role put approle web --spiffe-id /workload/web",
          "auth role put approle terraform --spiffe-id /workload/terraform");
      VaultTokens tokens = new VaultTokens(nexus, "");
      String terraform = tokens.logIn("terraform");
      String web = tokens.logIn("web");
      nexus.upgradeWithHold();
      String oldChild = tokens.create(terraform, "{}");
      assertThat(List.of(tokens.logIn("web"), oldChild))
          .map(token -> Base64.getUrlDecoder().decode(token.substring(2))[0])
          .containsOnly(LEVEL_7_FORMAT);

      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(check(nexus))
          .contains("issuer-loses-token-creation", "role update approle terraform").doesNotContain("'web'"));
      assertThat(nexus.shell().run("operator upgrade finalize --yes").exitCode()).isNotZero();
      assertThat(nexus.sendVault("POST", "auth/token/revoke", "{'token':'" + tokens.logIn("web") + "'}", web).body())
          .contains("stay valid");
      HttpResponse<String> logout = nexus.sendVault("POST", "auth/token/revoke-self", "", tokens.logIn("web"));
      assertThat(logout.statusCode()).isEqualTo(204);
      assertThat(logout.headers().firstValue("X-Spike-Message").orElse("")).contains("stay valid");

      nexus.run("auth role update approle terraform --token-creation allow --yes");
      assertThat(nexus.shell().run("auth issuer get approle").out()).contains("TOKEN CREATION")
          .containsPattern("(?m)^terraform .* allow$").containsPattern("(?m)^web .* default$");
      nexus.run("operator upgrade finalize --yes");

      assertThat(check(nexus)).doesNotContain("token-creation");
      assertThat(nexus.sendVault("POST", "auth/token/create", "{}", web).statusCode()).isEqualTo(403);
      String newChild = tokens.create(terraform, "{}");
      Shell.Result revoked = nexus.shell()
          .run("auth revoke-tokens --accessor "
              + tokens.post("auth/token/lookup-self", "", terraform, "data", "accessor"));
      assertThat(revoked.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
      assertThat(revoked.err()).contains("stay valid");
      assertThat(List.of(terraform, newChild, oldChild, web))
          .map(token -> nexus.sendVault("GET", "auth/token/lookup-self", "", token).statusCode())
          .containsExactly(403, 403, 200, 200);
    }
  }

  private static String check(RealNexus nexus) {
    return nexus.shell().run("operator upgrade check").out();
  }
}
