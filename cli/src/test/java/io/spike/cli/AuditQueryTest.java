package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Output and exit codes of the audit query commands. */
@Timeout(60)
class AuditQueryTest {

  private static final String QUERY = "/v1/audit/query";
  private static final String USES = "/v1/audit/uses";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  private static String record(int position) {
    return "{'position':'1." + position + "','time':'2026-01-02T03:04:05Z','last':'2026-01-02T03:04:06Z','count':2,"
        + "'tenant':'acme','actor':'spiffe://a/b','operation':'secret get','path':'tenants/acme/=x,y','version':3,"
        + "'policy':'policy p version 1','outcome':'','node':'nexus-1','request':'r','address':'10.0.0.1'}";
  }

  @Test
  void whoCanSaysHowToListCreatorsOfSecretIds() {
    nexus.respond("/v1/audit/who-can", 200,
        "{'roles':[{'issuer':'approle','role':'web','policy':'p','secretIdsPath':'secret-id:approle/web'}]}");
    assertThat(shell.run("access list a --action read").err())
        .contains("spike access list secret-id:approle/web --action put");
  }

  @Test
  void queryStopsPagingWhenStdoutCloses() {
    nexus.respond(QUERY, 200,
        "{'records':[" + String.join(",", Collections.nCopies(100, record(9))) + "],'next':'n'}");
    shell.stdoutClosed = true;
    assertThat(shell.run("audit query --limit 0 -f json").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(nexus.requests).hasSize(1);
  }

  @Test
  void queryPrintsAllPagesAsTableJsonAndCsv() {
    nexus.respond(QUERY, 200, "{'records':[" + record(9) + "],'next':'n'}")
        .respond(QUERY + " {'after':'n'}", 200, "{'records':[" + record(8) + "],'next':''}")
        .respond(QUERY + " {'limit':1}", 200, "{'records':[" + record(9) + "],'next':'n'}")
        .respond(QUERY + " {'after':'n','limit':1}", 200, "{'records':[" + record(8) + "],'next':''}");
    assertThat(shell.run("audit query --limit 0").out()).isEqualTo(
        """
            TIME                  OPERATION   PATH               VERSION  COUNT  OUTCOME  ACTOR         POLICY              POSITION
            2026-01-02T03:04:05Z  secret get  tenants/acme/=x,y  3        2      done     spiffe://a/b  policy p version 1  1.9
            2026-01-02T03:04:05Z  secret get  tenants/acme/=x,y  3        2      done     spiffe://a/b  policy p version 1  1.8
            """);
    assertThat(shell.run("audit query --limit 1 -f json")).isEqualTo(new Result(ExitCode.OK,
        "{\"time\":\"2026-01-02T03:04:05Z\",\"operation\":\"secret get\",\"path\":\"tenants/acme/=x,y\",\"version\":3,\"count\":2,"
            + "\"outcome\":\"done\",\"actor\":\"spiffe://a/b\",\"policy\":\"policy p version 1\",\"position\":\"1.9\","
            + "\"last\":\"2026-01-02T03:04:06Z\",\"tenant\":\"acme\",\"node\":\"nexus-1\",\"request\":\"r\",\"address\":\"10.0.0.1\","
            + "\"presenter\":\"\",\"login\":\"\",\"recordKind\":\"\",\"keptUntil\":null}\n",
        "spike: showing the newest 1 records; use --limit 0 to show all\n"));
    assertThat(shell.run("audit query --limit 0 --csv").out()).startsWith("time,operation,").contains(
        "\r\n2026-01-02T03:04:05Z,secret get,\"tenants/acme/=x,y\",3,2,done,").hasLineCount(3);
  }

  @Test
  void loginNameIsEscapedInEveryOutputFormat() {
    String record = record(9).replace("}", ",'login':'=idp:a,\\u001b[2J\\nb'}");
    nexus.respond(QUERY, 200, "{'records':[" + record + "],'next':'','login':'*'}").respond("/v1/audit/why", 200,
        "{'position':'1.9','time':'2026-01-02T03:04:05Z','actor':'spiffe://a/b','login':'idp:a\\nb'}");
    assertThat(shell.run("audit query --login *").out()).contains("spiffe://a/b (login =idp:a,").hasLineCount(2)
        .doesNotContain("\u001b");
    assertThat(shell.run("audit query --login * --csv").out())
        .contains(",presenter,login,recordKind,keptUntil\r\n", ",\"'=idp:a,")
        .hasLineCount(2).doesNotContain("\u001b");
    assertThat(shell.run("audit query --login * -f json").out())
        .endsWith("\"login\":\"=idp:a,\\u001b[2J\\nb\",\"recordKind\":\"\",\"keptUntil\":null}\n");
    assertThat(shell.run("why r").out()).contains("\n  logged in as idp:a").doesNotContain("\nb");
  }

  @Test
  void resultsAreDiscardedIfServerIgnoresLoginNameFilter() {
    nexus.respond(QUERY, 200, "{'records':[" + record(9) + "],'groups':[{'key':'all','count':2}],'next':''}");
    assertThat(shell.run("audit query --login idp:a -f json")).isEqualTo(new Result(ExitCode.OK, "", ""));
    assertThat(shell.run("audit query --login idp:a --count").out()).isEqualTo("0\n");
  }

  @Test
  void countsAreSummedAcrossPages() {
    nexus.respond(QUERY, 200, "{'records':[],'groups':[{'key':'all','count':4}],'next':'n'}")
        .respond(QUERY + " {'after':'n','groupBy':'all'}", 200,
            "{'records':[],'groups':[{'key':'all','count':3}],'next':''}");
    assertThat(shell.run("audit query --count")).isEqualTo(new Result(ExitCode.OK, "7\n", ""));
    assertThat(shell.run("audit query --count -f json").out()).isEqualTo("{\"count\":7,\"of\":\"all\"}\n");
    nexus.respond(QUERY, 200, "{'records':[],'next':''}");
    assertThat(shell.run("audit query --count").out()).isEqualTo("0\n");
    nexus.respond(QUERY, 200, "{'records':[],'groups':[{'key':'a','count':1},{'key':'b','count':3}],'next':''}");
    assertThat(shell.run("audit query --group-by path").out()).isEqualTo("COUNT  PATH\n3      b\n1      a\n");
  }

  @Test
  void emptyResultPrintsHintOnTerminal() {
    shell.terminal = true;
    nexus.respond(QUERY, 200, "{'records':[],'next':''}").respond(USES, 200, "{'copies':true,'uses':[],'next':''}");
    assertThat(shell.run("audit query").err()).isEqualTo("spike: no matching records\n");
    assertThat(shell.run("audit who-read a").err()).isEqualTo("spike: no reads of this secret are recorded\n");
    assertThat(shell.run("audit rotation-debt").err()).isEqualTo("spike: no secrets need rotation\n");
    shell.terminal = false;
    assertThat(shell.run("audit who-read a").err()).isEmpty();
  }

  @Test
  void allKeysPreviewIncludesTenantExportedByIdentity() {
    nexus
        .respond(USES, 200,
            "{'copies':true,'uses':[{'path':'tenants/acme/','actor':'spiffe://a/b','read':true,'exported':true,"
                + "'version':0,'count':1,'first':'2026-01-02T03:04:05.6Z','last':'2026-01-02T03:04:05.6Z','policy':'role r',"
                + "'grant':'0.0','state':'current','allowed':true}],'next':''}");
    Result radius = shell.run("incident open spiffe://a/b --dry-run --all-keys -f json");
    assertThat(radius.out()).startsWith(
        "{\"path\":\"tenants/acme/\",\"version\":0,\"state\":\"current\",\"how\":\"exported\",");
    assertThat(nexus.requests).singleElement().asString().contains("'allKeys':true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"audit query", "audit query -f json", "audit query -f yaml", "audit query --csv",
      "audit query --group-by actor", "audit who-read a", "access list a --action read",
      "access list a --as-of 1.1", "incident open spiffe://a/b --dry-run --all-keys",
      "audit rotation-debt", "audit unused", "audit diff --from 1.1", "audit diff --from 1.1 -f json", "why r",
      "policy simulate --without p", "policy simulate --without p --format json"})
  @Tag("slow")
  void incompleteResultIsMarkedInOutputAndExitCode(String command) {
    for (String route : List.of(QUERY, USES, "/v1/audit/who-can", "/v1/audit/unused", "/v1/audit/diff",
        "/v1/acl/simulate")) {
      nexus.respond(route, 200,
          (route.equals(USES) ? "{'copies':true," : "{")
              + "'gaps':[{'reason':'tenant_sealed','tenant':'shut','message':'shut is sealed'}]}");
    }
    nexus.respond("/v1/audit/why", 404, "{'err':'api_not_found'}");
    shell.terminal = true;
    Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(result.err()).containsOnlyOnce("spike: incomplete: shut is sealed\n").doesNotContain("no matching",
        "no reads",
        "no secret", "no requests", "no identity", "no unused", "no changes", "no recorded");
    assertThat(result.out()).containsIgnoringCase("incomplete").contains("shut");
    if (command.endsWith("json"))
      assertThat(result.out())
          .isEqualTo("{\"incomplete\":\"tenant_sealed\",\"tenant\":\"shut\",\"message\":\"shut is sealed\"}\n");
    assertThat(shell.run("audit query --count"))
        .isEqualTo(new Result(ExitCode.INCOMPLETE, "0\n", "spike: incomplete: shut is sealed\n"));
  }

  @Test
  void rotationReportShowsOldValuesStillPresentInNewerVersions() {
    nexus.respond(USES + " {'ignoreKeys':['user','host']}", 200,
        """
            {'copies':true,'uses':[{'path':'a','version':1,'state':'current','carried':{'version':2,'keyCount':1,'keys':['password']}},
              {'path':'b','version':1,'state':'current','carried':{'version':3,'keyCount':2}},
              {'path':'c','version':1,'state':'current','carried':{'version':4,'assumed':true}}]}""");
    assertThat(shell.run("audit rotation-debt --ignore-key user --ignore-key host").out()).contains("  NOTE\n",
        "still in version 2: password\n", "still in version 3: 2 keys\n",
        "assumed in version 4: version 1 was destroyed or pruned, so values cannot be compared\n");
  }

  @Test
  void logPositionFromDifferentClusterHistoryIsRejected() {
    nexus.respond("/v1/audit/key", 200, "key", "X-Spike-Position", "2.90").respond(QUERY, 200, "{}")
        .respond("/v1/audit/log", 200, "{'entries':[],'next':99,'newest':90}")
        .respond("/v1/audit/log {'from':80,'to':80,'kind':''}", 200,
            "{'entries':[{'position':'2.80'}],'next':81,'newest':90}");
    assertThat(shell.run("audit query --entries --from 1.14 --to 2.85").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(nexus.requests.getLast()).isEqualTo("/v1/audit/log {'from':14,'to':85,'kind':''}");
    shell.run("audit prove 1.14");
    assertThat(nexus.requests.getLast()).isEqualTo("/v1/audit/prove {'sequence':14}");
    for (String command : List.of("audit prove 1.80", "audit prove 2.14 3.15", "audit query --entries --from 1.80",
        "audit query --to 3.1")) {
      Result result = shell.run(command);
      assertThat(result.exitCode()).as(command).isEqualTo(ExitCode.CONFLICT);
      assertThat(result.err()).contains("is not in this log");
    }
  }

  @Test
  void queryReportsUnknownTenant() {
    nexus.respond(QUERY, 404, "{'err':'api_not_found'}");
    assertThat(shell.run("audit query --tenant nosuch"))
        .isEqualTo(new Result(ExitCode.NOT_FOUND, "", "Error: Tenant 'nosuch' does not exist.\n"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      audit query --limit -1       | --limit must be 0 or more.
      audit query --actor web      | invalid SPIFFE ID: 'web' does not begin with spiffe://.
      incident open web --dry-run --all-keys | invalid SPIFFE ID: 'web' does not begin with spiffe://.
      audit query --from x         | --from: 'x' is not a log position such as 1.42 or a sequence number of 1 or more.
      audit query --from 9 --to 8  | invalid range: the last entry, 8, is before the first.
      audit query --count --limit 5 | --limit cannot be used with --count or --group-by, which count all records.
      audit query --csv -f json    | --csv cannot be used with another output format.
      """)
  void invalidArgumentsAreUsageErrors(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
  }
}
