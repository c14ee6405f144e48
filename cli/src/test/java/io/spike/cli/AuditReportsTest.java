package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code spike audit diff} and {@code replay}, {@code spike why} and {@code spike policy simulate}. */
class AuditReportsTest {

  private static final String DIFF = "/v1/audit/diff";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  private static String difference(String before, String after, int position) {
    return "{'subject':'secret','name':'app/db','before':'" + before + "','after':'" + after
        + "','kinds':['SecretWritten'],'actors':['spiffe://a/" + position + "'],'entries':1,'position':'1." + position
        + "','time':'2026-01-02T03:04:05Z'}";
  }

  @Test
  void diffMergesChangesAcrossPages() {
    nexus.respond(DIFF + " {'from':'1.2'}", 200,
        "{'from':'1.2','to':'1.9','differences':[" + difference("", "version 2", 4) + "],'next':5}")
        .respond(DIFF + " {'from':'1.2','to':'1.9','next':5}", 200,
            "{'from':'1.2','to':'1.9','differences':[" + difference("", "version 2", 7) + "]}");
    assertThat(shell.run("audit diff --from 1.2")).isEqualTo(new Result(ExitCode.OK, """
        + secret app/db
            + version 2
            SecretWritten, last at 1.7, 2026-01-02T03:04:05Z, by spiffe://a/4, spiffe://a/7
        """, ""));
    assertThat(shell.run("audit diff --from 1.2 -f json").out()).contains("\"entries\":2").hasLineCount(1);
  }

  @Test
  void diffMarksCreatedTenantAsAdded() {
    nexus.respond(DIFF, 200,
        "{'from':'1.2','to':'1.9','differences':[{'subject':'tenant','name':'acme','before':'','after':'tenant 2',"
            + "'kinds':['TenantCreated'],'actors':['spiffe://a/b'],'entries':1,'position':'1.4','time':'2026-01-02T03:04:05Z'}]}");
    assertThat(shell.run("audit diff --from 1.2").out()).startsWith("+ tenant acme\n");
  }

  @Test
  void diffShowsSecretCreatedAndDeletedWithinRangeAsChanged() {
    nexus.respond(DIFF, 200, "{'from':'1.2','to':'1.9','differences':[" + difference("", "", 4) + "]}");
    assertThat(shell.run("audit diff --from 1.2").out()).startsWith("~ secret app/db\n");
  }

  @Test
  void auditReplayCommandForwardsSigtermToChildProcess() throws Exception {
    Process replay = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), Spike.class.getName(), "audit", "replay", "--to", "1.7", "--", "sh",
        "-c",
        "trap 'echo terminated; exit 7' TERM; echo runs; while :; do sleep 0.1; done").start();
    try (BufferedReader out = replay.inputReader()) {
      assertThat(out.readLine()).isEqualTo("runs");
      replay.toHandle().destroy();
      assertThat(out.readLine()).isEqualTo("terminated");
      assertThat(replay.waitFor()).isEqualTo(7);
    }
  }

  @Test
  void explainingDenialWithUnknownRequestIdReportsNotFound() {
    nexus.respond("/v1/audit/why", 404, "{'err':'api_not_found'}").respond("/v1/audit/query", 200, "{}");
    assertThat(shell.run("why x"))
        .isEqualTo(new Result(ExitCode.NOT_FOUND, "",
            "Error: No denial with the reference 'x' was found. When a caller is denied more than ten times per second, most of its denials are recorded without their request ID.\n"));
  }

  @Test
  void dateAsLowerBoundMeansStartOfDay() {
    nexus.respond(DIFF, 200, "{'from':'1.2','to':'1.9','differences':[]}")
        .respond("/v1/acl/simulate", 200, "{'effects':[],'accesses':9}");
    shell.run("audit diff --from 2026-01-02 --to 2026-01-02");
    assertThat(nexus.requests.getLast())
        .isEqualTo(DIFF + " {'from':'2026-01-02T00:00:00Z','to':'2026-01-02T23:59:59.999999999Z'}");
    shell.run("policy simulate --without readers --since 2026-01-02");
    assertThat(nexus.requests.getLast()).contains("'since':'2026-01-02T00:00:00Z'");
    assertThat(shell.run("policy simulate --without readers --since 1.2").err())
        .isEqualTo("Error: --since: '1.2' is a log position, but a time is required.\n");
  }

  @Test
  void asOfVariableMakesReadsHistoricalAndRejectsWrites() {
    shell.environment.put("SPIKE_AS_OF", "1.7");
    nexus.respond("/v1/acl/policy?action=list", 200, "{'policies':[]}");
    shell.run("policy list");
    assertThat(nexus.readModes).containsExactly("1.7 null");
    assertThat(shell.run("policy delete readers --yes").err())
        .isEqualTo(
            "Error: writes are not allowed while replaying the state as of 1.7; exit 'spike audit replay' first.\n");
    assertThat(nexus.requests).hasSize(1);
  }

  @Test
  void auditReplaySetsAsOfVariableAndReturnsChildExitCode() {
    assertThat(shell.run("audit", "replay", "--to", "1.7", "--", "/bin/sh", "-c", "[ $SPIKE_AS_OF = 1.7 ]").exitCode())
        .isZero();
    assertThat(shell.run("audit", "replay", "--to", "1.7", "--", "/bin/sh", "-c", "exit 9").exitCode()).isEqualTo(9);
  }

  @Test
  void policySimulationShowsLostAccessAndPromptsBeforeApplying(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("p.yaml"),
        "name: readers\nspiffeidPattern: ^spiffe://a/b$\npathPattern: ^x$\npermissions: [read]\n");
    String file = directory.resolve("p.yaml").toString();
    nexus.respond("/v1/acl/simulate", 200, "{'effects':[{'gains':false,'actor':'spiffe://a/c','operation':'secret get',"
        + "'path':'x','rule':'policy readers version 1','count':3,'last':'2026-01-02T03:04:05Z'}],'accesses':9}")
        .respond("/v1/acl/lint", 200, "{'findings':[],'unchecked':0}")
        .respond("/v1/acl/policy?action=list", 200, "{'policies':[]}");
    String lost = "- spiffe://a/c loses secret get of x by policy readers version 1; requested 3 times, last 2026-01-02T03:04:05Z\n";
    assertThat(shell.run("policy", "simulate", "--file", file)).isEqualTo(new Result(ExitCode.CHANGES, lost, ""));
    assertThat(shell.run("policy", "simulate", "-f", file, "--format", "json").out()).startsWith("{\"gains\":false,");
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    Result rejected = shell.run("policy", "apply", "--file", file, "--simulate");
    assertThat(rejected.out()).isEqualTo(lost + "Apply anyway? (y/N): Operation canceled.\n");
    assertThat(nexus.requests).noneMatch(request -> request.startsWith("/v1/acl/policy {"));
    nexus.respond("/v1/acl/simulate", 200, "{'effects':[],'accesses':9}");
    assertThat(shell.run("policy", "simulate", "--without", "readers").exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      audit diff               | --from is required; give a log position (1.42), a timestamp, a date or a time ago (2h).
      audit diff --from 1 -f y | this command does not support YAML; use -f json for one object per line.
      audit replay             | --to is required; give a log position (1.42), a timestamp, a date or a time ago (2h).
      audit replay --to 1.7 ls | put the program after --, for example: spike audit replay --to 2h -- spike policy list
      """)
  void invalidArgumentsAreUsageErrors(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
  }
}
