package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.line.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands report about a change of an issuer, and what clients of earlier releases see of it. */
@ExtendWith(RealNexus.Shared.class)
class IssuerChangesIT {
  @AutoClose
  private static TestProvider provider;

  private final RealNexus nexus;
  private final Shell shell;
  private final String tenant = "issuers-" + UUID.randomUUID();

  IssuerChangesIT(RealNexus nexus) {
    this.nexus = nexus;
    this.shell = nexus.shell();
  }

  @BeforeAll
  static void startProvider() throws Exception {
    provider = new TestProvider();
  }

  @BeforeEach
  void createIssuer() {
    nexus.run("tenant create " + tenant);
    run("auth issuer create ci --audience a --bound-claim org=acme --issuer " + provider.url());
    run("auth role put ci deploy --spiffe-id ID --bound-claim ref=main --bound-claim ref=next --ttl 1h");
  }

  /** {@code ID} stands for the SPIFFE ID that an import gives the role {@code deploy}. */
  private Shell.Result run(String command) {
    Shell.Result result = shell.run(
        command.replace("ID", "spiffe://spike.ist/tenant/" + tenant + "/vault/ci/deploy/{sub|escape}") + " --tenant "
            + tenant);
    assertThat(result.exitCode()).as(result.toString()).isZero();
    return result;
  }

  private Shell.Result applyEdited(String pattern, String replacement) {
    shell.input = run("config export --kind Issuer").out().replaceAll(pattern, replacement).getBytes(UTF_8);
    return shell.run("config apply -f - --yes");
  }

  @Test
  void shorterTtlWidensNothingInAnyCommand() {
    assertThat(applyEdited("ttlSeconds: 3600", "ttlSeconds: 600").out()).contains("0 may widen access");
    assertThat(applyEdited("ttlSeconds: 600", "ttlSeconds: 900").out()).contains("1 may widen access");
    assertThat(run("auth role update ci deploy --ttl 10m").err()).doesNotContain("may widen access");
    assertThat(run("auth role update ci deploy --ttl 15m").err()).contains("may widen access");

    assertThat(nexus.shell("spike/pilot/scope/tenants/" + tenant).run("tenant close " + tenant).exitCode()).isZero();
    assertThat(applyEdited("ttlSeconds: 900", "ttlSeconds: 600").exitCode()).isZero();
    assertThat(applyEdited("ttlSeconds: 600", "ttlSeconds: 900").exitCode()).isEqualTo(ExitCode.DENIED);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      put ci deploy --spiffe-id ID --ttl 10m;       n; true;  false
      put ci deploy --spiffe-id ID --ttl 10m;       y; true;  true
      put ci deploy --spiffe-id ID --ttl 10m --yes; n; false; true
      put ci other --spiffe-id ID;                  n; false; true
      update ci deploy --bound-claim ref=*;         n; true;  false
      update ci deploy --bound-claim ref=main;      n; false; true
      """)
  void removedConditionPromptsOnTerminal(String command, String reply, boolean prompts, boolean writes) {
    String before = run("auth issuer get ci").out();
    shell.terminal = true;
    shell.input = (reply + "\n").getBytes(UTF_8);

    assertThat(run("auth role " + command).out().contains("(y/N)")).isEqualTo(prompts);
    assertThat(!run("auth issuer get ci").out().equals(before)).isEqualTo(writes);
  }

  @Test
  void scriptCannotRemoveConditionWithoutYes() {
    String before = run("auth issuer get ci -f yaml").out();
    String loose = before.replaceAll("(?m)^( *-? *)ref:", "$1other:");
    String config = run("config export --kind Issuer").out().replaceAll("\\bref:", "other:");

    assertRefused("auth role put ci deploy --spiffe-id /tenant/" + tenant + "/ci --tenant " + tenant, "y\n");
    assertRefused("auth issuer apply -f -", loose);
    assertRefused("config apply -f -", config.replace("name: ci\n", "name: first\n") + "---\n" + config);

    assertThat(run("auth issuer get ci -f yaml").out()).isEqualTo(before);
    assertThat(run("auth issuer list").out()).doesNotContain("first");
  }

  private void assertRefused(String command, String input) {
    shell.input = input.getBytes(UTF_8);
    Shell.Result result = shell.run(command);
    assertThat(result.exitCode()).as(result.toString()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("--yes");
  }

  @Test
  void issuerUpdateKeepsOtherBoundClaims() {
    run("auth issuer update ci --bound-claim env=prod");

    assertThat(run("auth issuer get ci -f json").out()).contains("\"org\"", "\"acme\"", "\"env\"", "\"prod\"");
  }

  @Test
  void newRoleIsReportedOnlyWithGroups() {
    assertThat(run("auth role put ci plain --spiffe-id ID/a --bound-claim ref=a").err()).doesNotContain("may widen");
    assertThat(run("auth role put ci team --spiffe-id ID/b --bound-claim ref=b --groups-claim groups").err())
        .contains("may widen access");
  }

  @Test
  void removedSettingsAreListed() {
    run("auth role update ci deploy --max-ttl 2h --token-type batch --token-creation deny");

    assertThat(run("auth role put ci deploy --spiffe-id ID --yes").err().lines()).startsWith(
        "spike: this change removes:",
        "  role 'deploy': bound claim ref=main|next", "  role 'deploy': token type batch",
        "  role 'deploy': TTL 1h0m0s",
        "  role 'deploy': maximum TTL 2h0m0s", "  role 'deploy': denial of token creation",
        "spike: this change may widen access");
    assertThat(run("auth issuer get ci -f json").out()).doesNotContain("tokenCreation");

    run("auth issuer update ci --client-id old");
    assertThat(run("auth issuer update ci --bound-claim org=* --client-id new --dry-run").err())
        .contains("issuer: bound claim org=acme (becomes org=*)\n", "issuer: client ID old");
    shell.input = run("auth issuer get ci -f yaml").out().replace("deploy", "renamed").getBytes(UTF_8);
    assertThat(shell.run("auth issuer apply -f - --yes").err()).contains("  role 'deploy'\n", "  new role 'renamed'\n");
    run("auth issuer delete ci --yes");
  }

  @Test
  void changeOfCopiedRoleReportsThatLoginsContinue() {
    run("auth role put ci default --spiffe-id ID --bound-claim ref=*");

    assertThat(List.of(run("auth role update ci deploy --bound-claim ref=main").err(),
        applyEdited("ttlSeconds: 3600", "ttlSeconds: 600").out(), run("auth role delete ci deploy --yes").err()))
        .allSatisfy(
            text -> assertThat(text).contains("continue", "spike auth role delete ci default --tenant " + tenant));
  }

  @Test
  void settingsInScopesAreStoredAndReturnedAsFields() {
    run("auth issuer update ci --client-id a --scope email --yes");
    put(readWithoutFlag().toBuilder().scopes(List.of("email", "(needs SPIKE 0.4.0) defaultRole=deploy",
        "(needs SPIKE 0.4.0) expireAtWarnAfter", "(needs SPIKE 0.4.0) allowMissingIss",
        "(needs SPIKE 0.4.0) tokenCreation=deny for role deploy")).build());

    Issuer stored = readWithoutFlag();
    assertThat(stored.scopes()).containsExactly("email");
    assertThat(stored.defaultRole()).isEqualTo("deploy");
    assertThat(stored.expireAtWarnAfter()).isTrue();
    assertThat(stored.allowMissingIss()).isTrue();
    assertThat(stored.roles().getFirst().tokenCreation()).isEqualTo(IssuerRole.DENY);
    assertThat(applyEdited("^", "").out()).contains("No changes");
    assertThat(applyEdited("expireAtWarnAfter: true", "").out()).contains("1 may widen access");
    assertThat(readWithoutFlag().expireAtWarnAfter()).isFalse();
  }

  @Test
  void putThatOmitsRestrictionKeepsIt() {
    Issuer definition = readWithoutFlag();
    run("auth role update ci deploy --token-creation deny");

    put(definition);

    assertThat(readWithoutFlag().roles().getFirst().tokenCreation()).isEqualTo(IssuerRole.DENY);
  }

  @Test
  void roleRestrictedInScopesCannotBeRenamed() {
    Issuer read = readWithoutFlag();
    IssuerRole renamed = new IssuerRole("renamed", read.roles().getFirst().spiffeId(), Map.of(), "", 0, 0, 0);

    assertThatThrownBy(() -> put(read.toBuilder().name("copy").roles(List.of(renamed))
        .scopes(List.of("(needs SPIKE 0.4.0) tokenCreation=deny for role deploy")).build()))
        .hasMessageContaining("role 'deploy'");
  }

  private Issuer readWithoutFlag() {
    return nexus.admin.call(AuthEndpoints.GET_ISSUER, new IssuerRequest(tenant, "ci")).issuers().getFirst();
  }

  private void put(Issuer issuer) {
    nexus.admin.call(AuthEndpoints.PUT_ISSUER, new PutIssuerRequest(issuer, OptionalLong.empty()));
  }

  @Test
  void kubernetesPresetHonorsWarnAfterOnlyForNewIssuer() {
    String create = "auth issuer create pods --preset kubernetes --audience a --bound-claim a=b --issuer "
        + provider.url();

    run(create);
    assertThat(run("auth issuer get pods").out()).contains("warnafter");

    run("auth issuer update pods --expiry-claim exp --yes");
    run(create);
    assertThat(run("auth issuer get pods").out()).doesNotContain("warnafter");
  }

  @Test
  void listOfAccessorsNamesRevokeTokens() {
    assertThat(nexus.sendVault("LIST", "auth/token/accessors", "", "").body()).contains("spike auth revoke-tokens");
  }
}
