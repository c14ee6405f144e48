package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthCommandsTest {

  private static final String GET = Routes.ISSUERS + "?action=get";
  private static final String SSO = "{'name':'sso','issuer':'https://sso.example.org','audiences':['spike'],"
      + "'discoveryUrl':'https://sso.example.org','caBundle':'first\\nsecond\\n','roles':[{'name':'admin',"
      + "'spiffeId':'/people/{sub}','boundClaims':{'id':['42','true']},'ttlSeconds':900,'id':7}],'version':12}";

  private static FakeNexus nexus;
  private Shell shell;

  @BeforeAll
  static void start() throws IOException {
    nexus = new FakeNexus();
  }

  @AfterAll
  static void stop() {
    nexus.close();
  }

  @BeforeEach
  void fresh() {
    nexus.reset();
    nexus.answer(GET, 200, "{'issuers':[" + SSO + "]}").answer(Routes.ISSUERS, 200, "{'issuers':[" + SSO + "]}")
        .answer(Routes.WHOAMI, 200, "{'roles':['superuser']}");
    shell = Shell.connectedTo(nexus.address());
  }

  private String sent(String command) {
    Result result = shell.run(command);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return nexus.requests.getLast();
  }

  @Test
  void aPresetSuppliesTheIssuerAndATemplateInsideThePilotsTenant() {
    nexus.answer(Routes.WHOAMI, 200, "{'roles':['scope tenants/acme']}");

    assertThat(sent("auth issuer create ci --preset github --audience spike --bound-claim repository_owner=acme"))
        .contains("'tenant':'acme'", "'discoveryUrl':'https://token.actions.githubusercontent.com'",
            "'boundClaims':{'repository_owner':['acme']}", "'cas':0",
            "'spiffeId':'/tenant/acme/workload/ci/{repository_owner}/{repository|basename}'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      create x --preset kubernetes --audience a --tenant acme;                every pod
      create x --preset other;                                                preset
      create x --audience a;                                                  --issuer or --preset is required
      create x --issuer i --keys - --jwks-url u;                              --jwks-url
      create x --issuer i --keys -;                                           is empty
      update x --bound-claim groups;                                          CLAIM=VALUE
      apply;                                                                  --file is required
      """)
  void invalidInputWritesNothing(String command, String message) {
    Result result = shell.run("auth issuer " + command);

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(nexus.requests).noneMatch(request -> request.startsWith(Routes.ISSUERS + " "));
  }

  @Test
  void newKeysReplaceTheOldSourceAndKeepTheRoles() {
    shell.input = "{}".getBytes(UTF_8);

    assertThat(sent("auth issuer update sso --keys -")).contains("'keys':'{}'", "'name':'admin'", "'cas':12")
        .doesNotContain("discoveryUrl", "caBundle");
  }

  @Test
  void whatGetPrintsCanBeApplied() {
    shell.input = shell.run("auth issuer get sso -f yaml").out().getBytes(UTF_8);

    assertThat(sent("auth issuer apply -f -")).isEqualTo(Routes.ISSUERS + " {'issuer':" + SSO + ",'cas':12}");
  }

  @Test
  void aMisspelledFieldIsAnError() {
    shell.input = shell.run("auth issuer get sso -f yaml").out().replace("boundClaims", "boundClaim").getBytes(UTF_8);

    assertThat(shell.run("auth issuer apply -f -").err()).contains("unknown field 'boundClaim'");
  }

  @Test
  void changingARoleSaysThatItsTokensAreRevoked() {
    nexus.answer(Routes.ISSUERS, 200, "{'issuers':[" + SSO.replace("'id':7", "'id':9").replace(":12", ":13") + "]}");

    assertThat(shell.run("auth role put sso admin --spiffe-id /a --bound-claim g=x --bound-claim g=y --ttl 15m").out())
        .isEqualTo("Issuer 'sso' updated.\nExisting tokens of these roles are no longer valid: admin\n");
    assertThat(nexus.requests.getLast())
        .contains("'roles':[{'name':'admin','spiffeId':'/a','boundClaims':{'g':['x','y']},'ttlSeconds':900}]");
    assertThat(shell.run("auth role delete sso other --yes").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  @Test
  void aDenialWithAReasonShowsIt() {
    nexus.answer(Routes.ISSUERS, 401, "{'err':'access_unauthorized'}", Headers.MESSAGE,
        "permission denied: only a superuser can set URLs");

    assertThat(shell.run("auth issuer update sso --jwks-url https://keys.example.org"))
        .satisfies(result -> assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED))
        .satisfies(result -> assertThat(result.err()).contains("only a superuser can set URLs"));
  }
}
