package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TenantCommandsTest {

  private static final String ACME = "{'tenants':[{'name':'acme','number':3,'state':'active','createdAt':"
      + "'2026-01-02T03:04:05.6Z','class':'enterprise','labels':{'team':'a'},'limits':{'secrets':10},"
      + "'use':{'secrets':4,'versions':5,'bytes':640,'policies':0},'closedToOperator':false}]}";

  private static final String DENIED = "{'allowed':false,'reason':'no policy allows read','policy':null,'near':[]}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  @TempDir
  private Path directory;
  private final Shell shell = nexus.shell();

  @BeforeEach
  void setUp() {
    shell.directory = directory;
  }

  private static void assertDone(Result result, String out) {
    assertThat(result).isEqualTo(new Result(ExitCode.OK, out, ""));
  }

  @Test
  void tenantIsShownInEveryFormat() {
    nexus.respond("/v1/tenants?action=get", 200, ACME).respond("/v1/tenants?action=list", 200, ACME);
    assertDone(shell.run("tenant get acme"), """
        Name:    acme
        State:   active
        Created: 2026-01-02T03:04:05Z
        Class:   enterprise
        Labels:  team=a

        RESOURCE  USED  LIMIT
        secrets   4     10
        versions  5
        bytes     640
        policies  0
        """);
    assertDone(shell.run("tenant usage"), """
        TENANT  RESOURCE  USED  LIMIT
        acme    secrets   4     10
        acme    versions  5
        acme    bytes     640
        acme    policies  0
        """);
    assertDone(shell.run("tenant list"), """
        TENANT  STATE   CLASS       SECRETS  CREATED
        acme    active  enterprise  4        2026-01-02T03:04:05Z
        """);
    assertThat(shell.run("tenant get acme -f json").out()).startsWith("{\n  \"name\": \"acme\",\n  \"number\": 3,\n");
    assertThat(shell.run("tenant list -f json").out()).startsWith("[\n  {\n    \"name\": \"acme\",\n");
    assertDone(shell.run("tenant list -f yaml"), """
        - name: acme
          number: 3
          state: active
          createdAt: 2026-01-02T03:04:05.6Z
          class: enterprise
          labels:
            team: a
          limits:
            secrets: 10
          use:
            bytes: 640
            policies: 0
            secrets: 4
            versions: 5
          closedToOperator: false
        """);
  }

  @Test
  void quotasOfTenantSubfolderAreUpdatedAndShownWithUsage() {
    String parts = "{'parts':[{'part':'team-a','limits':{'secrets':10,'value-bytes':99},"
        + "'use':{'secrets':4,'versions':5,'bytes':640}}]}";
    nexus.respond("/v1/tenants/parts?action=update", 200, parts).respond("/v1/tenants/parts?action=list", 200, parts)
        .respond("/v1/tenants?action=get", 200, ACME);
    String table = """
        SCOPE   RESOURCE     USED  LIMIT
        team-a  secrets      4     10
        team-a  versions     5
        team-a  bytes        640
        team-a  value-bytes        99
        """;
    assertDone(shell.run("tenant update acme --part team-a --limit secrets=10"), table);
    assertThat(nexus.requests).singleElement().asString()
        .contains("{'name':'acme','part':'team-a','limits':{'secrets':10}}");
    assertDone(shell.run("tenant usage acme --parts"), table);
    assertThat(shell.run("tenant usage acme").out()).endsWith("policies  0\n\n" + table);
    assertDone(shell.run("tenant usage acme --parts -f yaml"), """
        parts:
        - part: team-a
          limits:
            secrets: 10
            value-bytes: 99
          use:
            bytes: 640
            secrets: 4
            versions: 5
        """);
    assertThat(shell.run("tenant usage acme --parts -f json").out()).startsWith("{\n  \"parts\": [\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"enterprise", "kubernetes-as-a-service", "software-as-a-service"})
  void createFromBuiltInTemplateSetsTenantClassQuotasAndPolicies(String template) {
    nexus.respond("/v1/tenants", 200, ACME);
    assertThat(shell.run("tenant create acme --template " + template + " --limit secrets=7 --label a=b").err())
        .isEmpty();
    assertThat(nexus.requests).singleElement().asString().contains("'name':'acme','class':'" + template + "'",
        "'labels':{'a':'b'}", "'secrets':7", "^tenants/acme/").doesNotContain("{tenant}");
  }

  @Test
  void customTemplateFileIsReadAndValidated() throws IOException {
    nexus.respond("/v1/tenants", 200, ACME);
    Files.writeString(directory.resolve("own.yaml"), "class: '{tenant}-like'\nlimits: {bytes: 5}\n");
    assertThat(shell.run("tenant create acme --template own.yaml").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests).singleElement().asString().contains("'class':'acme-like'", "{'bytes':5}");
    Files.writeString(directory.resolve("own.yaml"), "quotas: {bytes: 5}\n");
    assertThat(shell.run("tenant create acme --template own.yaml").err())
        .isEqualTo("Error: own.yaml: unknown field 'quotas'; a template has class, labels, limits and policies.\n");
    assertThat(shell.run("tenant create acme --template none").err()).startsWith("Error: template 'none'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      tenant create acme --limit widgets=3   | unknown limit 'widgets': expected one of secrets, versions, bytes, policies, value-bytes, requests, stored-bytes.
      tenant create acme --limit secrets=-1 | limit secrets must be a whole number of 0 or more, not '-1'.
      tenant update acme --limit secrets    | --limit takes NAME=VALUE.
      tenant update acme --part team-a      | --part requires at least one --limit and cannot be used with other tenant settings.
      tenant update acme --part team-a --limit bytes=1 --class x | --part requires at least one --limit and cannot be used with other tenant settings.
      tenant usage --parts                  | --parts requires a tenant name.
      tenant get                           | 'spike tenant get' expects <name>, but got 0 arguments.
      """)
  void invalidArgumentsSendNoRequest(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
    assertThat(nexus.requests).isEmpty();
  }

  @Test
  void eraseRequiresNameConfirmation() {
    nexus.respond("/v1/tenants?action=erase", 200, ACME.replace("'active'", "'erased'"));
    shell.input = "acme-2\n".getBytes(UTF_8);
    assertThat(shell.run("tenant erase acme").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(nexus.requests).isEmpty();
    shell.input = "acme\n".getBytes(UTF_8);
    assertThat(shell.run("tenant erase acme").out()).isEqualTo("Tenant acme is erased.\n");
    assertThat(shell.run("tenant erase acme --confirm acme").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests).hasSize(2).allSatisfy(request -> assertThat(request).contains("'confirm':'acme'"));
  }

  @Test
  void tenancyCheckSkipsErasedTenants() {
    nexus.respond("/v1/acl/lint", 200, "{'findings':[],'unchecked':0}")
        .respond("/v1/acl/explain", 200, DENIED).respond("/v1/secrets/names", 200, "{'names':[],'next':''}")
        .respond("/v1/tenants?action=list", 200, ACME)
        .respond(Routes.ISSUERS + "?action=list", 200, "{'issuers':[],'warnings':[]}");
    Result active = shell.run("tenancy check");
    assertThat(active.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(active.out()).containsPattern("tenant-without-storage-limit +fairness +1 +fail +acme");
    nexus.respond("/v1/secrets/names", 429, "{'err':'tenant_rate_reached'}");
    assertThat(shell.run("tenancy check").out()).as("a rate-limited tenant gives the same result")
        .isEqualTo(active.out());
    nexus.respond("/v1/tenants?action=list", 200, ACME.replace("'active'", "'erased'"));
    Result erased = shell.run("tenancy check --level 3");
    assertThat(erased.exitCode()).as(erased.out()).isEqualTo(ExitCode.OK);
    assertThat(erased.out()).doesNotContain("acme");
  }

  @Test
  void tenancyCheckFailsForIssuerAdmittingOutsidersAndOtherwiseWarns() {
    String list = Routes.ISSUERS + "?action=list";
    String warning = "{'issuers':[],'warnings':[{'issuer':'sso','rule':'%s','text':'x'}]}";
    nexus.respond("/v1/acl/lint", 200, "{'findings':[],'unchecked':0}")
        .respond("/v1/acl/explain", 200, DENIED).respond("/v1/secrets/names", 200, "{'names':[],'next':''}")
        .respond("/v1/tenants?action=list", 200, ACME.replace("'active'", "'erased'"))
        .respond(list, 200, warning.formatted("unverified-email"));
    Result warned = shell.run("tenancy check");
    assertThat(warned.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(warned.out()).containsPattern("issuer-unverified-email +login +1 +warn +sso");

    nexus.respond(list, 200, warning.formatted("open-to-outsiders"));
    assertThat(shell.run("tenancy check").exitCode()).isEqualTo(ExitCode.CHANGES);

    nexus.respond("/v1/tenants?action=list", 200, ACME);
    assertThat(shell.run("tenancy check").out()).containsPattern("issuer-open-to-outsiders .* fail +sso, sso of acme");

    nexus.respond(list, 200, "{'issuers':[{'name':'sso','issuer':'i','audiences':[]}]}")
        .respond(list + " {'tenant':'acme'}", 423, "{'err':'tenant_sealed'}");
    assertThat(shell.run("tenancy check").out()).containsPattern("issuer-not-checked .* warn +system issuers, acme");
  }

  @Test
  void tenancyCheckReportsUncheckedPoliciesOfSealedTenant() {
    nexus.respond("/v1/acl/lint", 200, "{'findings':[],'unchecked':0}")
        .respond("/v1/acl/lint {'tenant':'acme','policies':[]}", 423, "{'err':'tenant_sealed'}")
        .respond("/v1/acl/explain", 200, DENIED)
        .respond("/v1/tenants?action=list", 200, ACME.replace("'active'", "'sealed'"))
        .respond(Routes.ISSUERS + "?action=list", 200, "{'issuers':[],'warnings':[]}");
    assertThat(shell.run("tenancy check").out()).containsPattern("policies-not-checked +isolation +1 +warn +acme");
  }

  @Test
  void zeroDurationEndsBreakGlassGrant() {
    nexus.respond("/v1/tenants/grants", 200, "{'grants':[{'position':'1.9'}]}");

    assertDone(shell.run("tenant break-glass acme --reason done --for 0s"),
        "Tenant acme is closed to superusers again.\n");
    assertThat(nexus.requests).containsExactly("/v1/tenants/grants {'name':'acme','reason':'done'}");
  }

  @Test
  void tenancyCheckReportsEachViolation() {
    String closed = ACME.replace("acme", "closed").replace("'closedToOperator':false", "'closedToOperator':true");
    nexus.respond("/v1/tenants?action=list", 200, ACME.replace("]}", "," + closed.substring(closed.indexOf('[') + 1)))
        .respond("/v1/tenants/grants?action=list", 200, "{'grants':[{'position':'1.9','time':'2026-01-02T03:04:05Z',"
            + "'until':'2999-01-02T03:04:05Z','actor':'spiffe://spike.ist/a','reason':'x'}]}")
        .respond("/v1/acl/lint", 200, "{'findings':[],'unchecked':0}")
        .respond("/v1/acl/lint {'policies':[]}", 200,
            "{'findings':[{'policy':'wide','rule':'crosses-tenants','text':'x'}],'unchecked':0}")
        .respond("/v1/acl/lint {'tenant':'acme','policies':[]}", 200,
            "{'findings':[{'policy':'own','rule':'unanchored','text':'x'}],'unchecked':0}")
        .respond("/v1/acl/lint {'tenant':'closed','policies':[]}", 200,
            "{'findings':[{'policy':'planted','rule':'operator-written','text':'x'}],'unchecked':0}")
        .respond("/v1/secrets/names", 200, "{'names':[],'next':''}")
        .respond("/v1/secrets/names {'prefix':'tenants/acme/','deep':true}", 200,
            "{'names':[{'path':'tenants/acme/api/a'},{'path':'tenants/acme/db/creds'}],'next':''}")
        .respond("/v1/acl/explain", 200, DENIED)
        .respond("/v1/acl/explain {'spiffeid':'spiffe://spike.ist/tenancy-check','path':'tenants/acme/db/creds',"
            + "'action':'read','rulesOnly':true}", 200, DENIED.replace("false", "true"));
    Result broken = shell.run("tenancy check --level 3");
    assertThat(broken.exitCode()).as(broken.err()).isEqualTo(ExitCode.CHANGES);
    assertThat(broken.out().lines().skip(1).limit(8).map(line -> line.replaceAll(" +", " "))).containsExactly(
        "policy-crosses-tenants isolation 1 fail wide",
        "policy-loose-pattern isolation 1 fail own of acme",
        "foreign-identity-allowed isolation 1 fail /tenancy-check may read tenants/acme/db/creds",
        "tenant-without-storage-limit fairness 1 fail acme, closed",
        "tenant-without-request-limit fairness 2 fail acme, closed",
        "tenant-open-to-operators operators 3 fail acme",
        "grant-in-force operators 3 fail closed",
        "operator-policy-in-closed-tenant operators 3 fail planted of closed");
  }

  @Test
  void switchToTenantHeldKeyPrintsShardsOnlyToStdout() {
    nexus.respond("/v1/tenants/key", 200, ACME);
    Result held = shell.run("tenant hold-key acme --shards 3 --threshold 2");
    assertThat(held.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(held.out()).matches("spike:1:[0-9a-f]{64}\nspike:2:[0-9a-f]{64}\nspike:3:[0-9a-f]{64}\n");
    assertThat(held.err()).startsWith("spike: any 2 of these 3 shards unseal tenant acme.").doesNotContain("spike:1:");
    assertThat(nexus.requests).singleElement().asString().contains("'name':'acme','threshold':2,'shards':{'1':[");
    assertThat(shell.run("tenant hold-key acme --shards 2").err())
        .isEqualTo("Error: --threshold 3 exceeds the number of shards, 2.\n");
  }

  @Test
  void timedOutSwitchToTenantHeldKeyAdvisesKeepingOldAndNewShards() {
    nexus.respond("/v1/tenants/key", 504, "{}");
    Result unknown = shell.run("tenant hold-key acme --shards 3 --threshold 2 --timeout 200ms");
    assertThat(unknown.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(unknown.out()).hasLineCount(3);
    assertThat(unknown.err()).contains("Keep both, and run 'spike tenant hold-key' again until it succeeds")
        .doesNotContain("--request-id");
    nexus.respond("/v1/tenants/key", 401, "{'err':'access_unauthorized'}");
    assertThat(shell.run("tenant hold-key acme").err()).contains("these shards are not valid")
        .doesNotContain("Keep both");
    assertThat(shell.run("tenant hold-key acme --request-id a"))
        .isEqualTo(new Result(ExitCode.USAGE, "",
            "Error: --request-id cannot be used with hold-key, which creates new shards each time.\n"));
  }

  @Test
  void unsealingTenantThatHoldsItsOwnKeyReadsShardFromStdin() {
    String sealed = ACME.replace("'active'", "'sealed'").replace("'closedToOperator':false",
        "'closedToOperator':false,'shards':5,'threshold':3");
    nexus.respond("/v1/tenants?action=get", 200, sealed).respond("/v1/tenants/key?action=shard", 200,
        "{'collected':1,'remaining':2,'restored':false}");
    shell.input = ("spike:2:" + "0a".repeat(32) + "\n").getBytes(UTF_8);
    assertDone(shell.run("tenant unseal acme"), "Tenant acme is sealed. Shards still needed: 2.\n");
    assertThat(nexus.requests.getLast()).contains("'shards':{'2':[10,10,");
    assertThat(shell.run("tenant get acme").out()).contains("Key:     tenant-held, 3 of 5 shards\n");
    shell.input = "0a0a".getBytes(UTF_8);
    Result none = shell.run("tenant unseal acme");
    assertThat(none.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(none.err()).startsWith("Error: invalid recovery shard").doesNotContain("0a0a");
  }

  @Test
  void suspensionAndQuotaHaveDistinctExitCodes() {
    nexus.respond("/v1/tenants?action=suspend", 200, ACME.replace("active", "suspended"));
    assertDone(shell.run("tenant suspend acme"), "Tenant acme is suspended.\n");
    nexus.respond("/v1/store/secrets?action=get", 423, "{'err':'tenant_suspended'}", "X-Spike-Message",
        "the tenant is suspended");
    Result suspended = shell.run("secret get tenants/acme/a");
    assertThat(suspended.exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(suspended.err()).startsWith("Error: The tenant is unavailable").contains("the tenant is suspended");
    nexus.respond("/v1/secrets/write", 507, "{'err':'tenant_limit_reached'}", "X-Spike-Message",
        "the tenant has reached its limit on secrets: the limit is 1 and current usage is 1");
    Result full = shell.run("secret put tenants/acme/a b=c");
    assertThat(full.exitCode()).isEqualTo(ExitCode.QUOTA);
    assertThat(full.err())
        .contains("the tenant has reached its limit on secrets: the limit is 1 and current usage is 1");
  }
}
