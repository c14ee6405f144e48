package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthCommandsTest {

  private static final String GET = Routes.ISSUERS + "?action=get";
  private static final String SSO = "{'name':'sso','issuer':'https://sso.example.org','audiences':['spike'],"
      + "'discoveryUrl':'https://sso.example.org','caBundle':'first\\nsecond\\n','roles':[{'name':'admin',"
      + "'spiffeId':'/people/{sub}','boundClaims':{'id':['42','true']},'ttlSeconds':900,'id':7}],'version':12}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @BeforeEach
  void setUp() {
    nexus.respond(GET, 200, "{'issuers':[" + SSO + "]}").respond(Routes.ISSUERS, 200, "{'issuers':[" + SSO + "]}")
        .respond(AuthEndpoints.CHECK_ISSUER.target(), 200, "{'issuers':[" + SSO + "],'changes':[]}")
        .respond(Routes.WHOAMI, 200, "{'roles':['superuser']}");
  }

  private String sent(String command) {
    Result result = shell.run(command);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return nexus.requests.getLast();
  }

  @Test
  void appRoleCommandsSendLimitsAndPrintOnlySecretId() {
    assertThat(sent("auth issuer create machines --approle")).contains("{'name':'machines','type':'approle'}");
    assertThat(sent("auth role put sso web --spiffe-id /web --secret-id-ttl 1h --secret-id-uses 2 --bound-cidr ::1"))
        .contains("'appRole':{'secretIdTtlSeconds':3600,'secretIdUses':2,'boundCidrs':['::1']}");
    String details = "{'accessor':'a1','createdAt':'2026-01-01T00:00:00Z','updatedAt':'2026-01-01T00:00:00Z'}";
    nexus.respond(Routes.WHOAMI, 200, "{'roles':['scope tenants/acme']}")
        .respond(Routes.SECRET_IDS, 200, "{'roleId':'r1','secretId':'s1','details':" + details + "}")
        .respond(AuthEndpoints.LIST_SECRET_IDS.target(), 200, "{'secretIds':[" + details + "]}");

    assertThat(shell.run("auth secret-id create machines web --uses 1").out()).isEqualTo("s1\n");
    assertThat(nexus.requests.getLast()).contains("'tenant':'acme'", "'uses':1").doesNotContain("ttl");
    assertThat(shell.run("auth secret-id list machines web").out()).contains("a1", "never");
    shell.run("auth secret-id create machines web --ttl 30d");
    assertThat(nexus.requests.getLast()).contains("'ttlSeconds':2592000");
  }

  @Test
  void githubPresetFillsInIssuerUrlAndSpiffeIdTemplate() {
    nexus.respond(Routes.WHOAMI, 200, "{'roles':['scope tenants/acme']}");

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
  void issuerUpdateWithStaticKeysDropsDiscoveryUrlAndKeepsRoles() {
    shell.input = "{}".getBytes(UTF_8);

    assertThat(sent("auth issuer update sso --keys -")).contains("'keys':'{}'", "'name':'admin'", "'cas':12")
        .doesNotContain("discoveryUrl", "caBundle");
  }

  @Test
  void issuerPrintedAsYamlCanBeReappliedUnchanged() {
    shell.input = shell.run("auth issuer get sso -f yaml").out().getBytes(UTF_8);

    assertThat(sent("auth issuer apply -f -")).isEqualTo(Routes.ISSUERS + " {'issuer':" + SSO
        + ",'cas':12,'extendedSettings':true}");
  }

  @Test
  void applyRejectsUnknownField() {
    shell.input = shell.run("auth issuer get sso -f yaml").out().replace("boundClaims", "boundClaim").getBytes(UTF_8);

    assertThat(shell.run("auth issuer apply -f -").err()).contains("unknown field 'boundClaim'");
  }

  @Test
  void roleChangeReportsRevokedTokens() {
    nexus.respond(Routes.ISSUERS, 200, "{'issuers':[" + SSO.replace("'id':7", "'id':9").replace(":12", ":13") + "]}");

    assertThat(shell.run("auth role put sso admin --spiffe-id /a --bound-claim g=x --bound-claim g=y --ttl 15m").out())
        .isEqualTo("Issuer 'sso' updated.\nExisting tokens of these roles are no longer valid: admin\n");
    assertThat(nexus.requests.getLast())
        .contains("'roles':[{'name':'admin','spiffeId':'/a','boundClaims':{'g':['x','y']},'ttlSeconds':900}]");
    assertThat(shell.run("auth role delete sso other --yes").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  private boolean wrote() {
    return nexus.requests.stream().anyMatch(request -> request.startsWith(Routes.ISSUERS + " "));
  }

  @Test
  void roleUpdateKeepsOtherSettings() {
    assertThat(sent("auth role update sso admin --max-ttl 1h --bound-claim ref=main"))
        .contains("'spiffeId':'/people/{sub}',"
            + "'boundClaims':{'id':['42','true'],'ref':['main']},'ttlSeconds':900,'maxTtlSeconds':3600}");
    assertThat(shell.run("auth role update sso other --ttl 1m").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    assertThat(shell.run("auth role update sso admin").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"role put sso admin --spiffe-id /a", "role update sso admin --ttl 1m",
      "role delete sso admin",
      "issuer update sso --audience a", "issuer create new --issuer https://sso.example.org --audience a"})
  void dryRunShowsWarningsAndWritesNothing(String command) {
    shell.terminal = true;
    nexus.respond(Routes.ISSUERS + "?action=check", 200, "{'issuers':[" + SSO.replace("'id':7", "'id':9")
        + "],'warnings':[{'issuer':'sso','rule':'no-bound-claim','text':'bind a claim'}]}");

    Result result = shell.run("auth " + command + " --dry-run");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.out()).contains("(dry run)");
    assertThat(result.err()).contains("warning: bind a claim");
    assertThat(wrote()).isFalse();
  }

  @Test
  void denialShowsServerReason() {
    nexus.respond(Routes.ISSUERS, 401, "{'err':'access_unauthorized'}", Headers.MESSAGE,
        "permission denied: only a superuser can set URLs", "X-Spike-Cause", "explained-denial");

    assertThat(shell.run("auth issuer update sso --jwks-url https://keys.example.org"))
        .satisfies(result -> assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED))
        .satisfies(result -> assertThat(result.err()).contains("only a superuser can set URLs"));
  }

  /** As a node of the previous release does, with only a filter. */
  private void resolveTo(String login) {
    nexus.respond(PolicyEndpoints.RESOLVE_SUBJECT.target(), 200, "{'login':'" + login + "'}");
  }

  @Test
  void revokeTokensNamesWhatStillWorks() {
    resolveTo("tenants/a/sso:x:y");
    nexus.respond(AuthEndpoints.REVOKE_TOKENS.target(), 200,
        "{'revokedUntil':'2026-01-01T00:00:00Z','otherSubjects':['old']}");
    assertThat(shell.run("auth revoke-tokens tenants/a/sso:x:y").out()).contains("'tenants/a/sso:old'",
        "check its spelling",
        "can log in again", "spike auth block tenants/a/sso:x:y");
    assertThat(nexus.requests.getLast()).endsWith("{'tenant':'a','issuer':'sso','subject':'x:y'}");
    assertThat(shell.run("auth revoke-tokens spiffe://spike.ist/people/ann@example.org").out())
        .contains("can log in again");
    assertThat(nexus.requests.getLast()).endsWith("{'spiffeId':'spiffe://spike.ist/people/ann_40example.org'}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"revoke-tokens spiffe://spike.ist/person/bob", "revoke-tokens person:bob",
      "block person:bob"})
  void nodeOfPreviousReleaseGivesIncompleteResult(String command) {
    nexus.respond(PolicyEndpoints.RESOLVE_SUBJECT.target(), 200, "{'actor':'spiffe://spike.ist/person/bob'}")
        .respond(AuthEndpoints.REVOKE_TOKENS.target(), 200, "{'revokedUntil':'2026-01-01T00:00:00Z'}")
        .respond(AuthEndpoints.BLOCK_ID.target(), 200, "{'spiffeId':'spiffe://spike.ist/person/bob'}")
        .respond(Routes.AUDIT_USES, 200, "{'copies':true}");
    Shell.Result result = shell.run("auth " + command);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(result.out()).doesNotContain("All tokens");
    assertThat(result.err()).contains("after the upgrade");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sso:*", "*:ann", "ann", "spiffe://spike.ist/a/*", "spiffe:/spike.ist/a"})
  void revokeTokensRejectsPatternsAndInvalidIds(String who) {
    assertThat(shell.run("auth revoke-tokens " + who).exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void blockWarnsAboutLoginWithoutRecords() {
    resolveTo("tenants/a/sso:x:y");
    nexus.respond(AuthEndpoints.BLOCK_LOGIN.target(), 200, "{}").respond(Routes.AUDIT_USES, 200,
        "{'copies':true,'login':'tenants/a/sso:x:y','gaps':[{'reason':'identity_unknown','message':'check its spelling'}]}");
    Shell.Result blocked = shell.run("auth block tenants/a/sso:x:y");
    assertThat(blocked.err()).contains("check its spelling");
    assertThat(blocked.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(nexus.requests).anyMatch(request -> request.endsWith("{'tenant':'a','issuer':'sso','subject':'x:y'}"));
    assertThat(shell.run("auth block sso:*").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.run("incident open sso:ignored-by-older-node --dry-run --all-keys").exitCode())
        .isEqualTo(ExitCode.INCOMPLETE);
  }
}
