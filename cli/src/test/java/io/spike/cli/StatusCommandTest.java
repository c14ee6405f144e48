package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterProblem;
import io.spike.api.cluster.ProblemCode;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.Credentials;
import io.spike.identity.SvidSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class StatusCommandTest {

  private static final String ROUTE = "/v1/cluster";
  private static final String HEALTHY = "{'clusterId':'00ff','initialized':true,'nodes':["
      + "{'name':'nexus-1','address':'https://127.0.0.1:8553','role':'leader','term':3,'appliedIndex':120,'lag':0,"
      + "'seal':'unsealed','version':'0.1.0','clockOffset':1500},{'name':'nexus-2','address':'https://127.0.0.1:8653','role':'unreachable',"
      + "'term':0,'appliedIndex':0,'lag':-1,'seal':'unknown','version':'','reason':'no answer within 1 s'}],"
      + "'keepers':[{'name':'keeper-1','address':'https://127.0.0.1:8443','state':'holds-shard'}],"
      + "'position':'1.42','leader':'nexus-1','term':3,'problems':[]}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private static Result status(String flags, String response) {
    nexus.respond(ROUTE, 200, response);
    return nexus.shell().run("status" + flags);
  }

  @Test
  void tableShowsNodesLeaderSealAndKeepers() {
    assertThat(status("", HEALTHY)).isEqualTo(new Result(ExitCode.OK,
        """
            Problems  none

            Cluster   00ff
            Leader    nexus-1
            Term      3
            Position  1.42

            NODE     ROLE         TERM  APPLIED  LAG  SEAL      CLOCK   VERSION  ADDRESS
            nexus-1  leader       3     120      0    unsealed  +1.5 s  0.1.0    https://127.0.0.1:8553
            nexus-2  unreachable  0     0        -    unknown   -       -        https://127.0.0.1:8653  no answer within 1 s

            KEEPER    STATE        ADDRESS
            keeper-1  holds-shard  https://127.0.0.1:8443
            """,
        ""));
  }

  private static String withProblem(String severity, boolean accepted) {
    return HEALTHY.replace("[]", "[{'code':'new-code','severity':'" + severity + "','consequence':'It fails.',"
        + "'details':['nexus-1: why'],'remedy':'Fix it.','command':'spike status','accepted':" + accepted + "}]");
  }

  @Test
  void problemsComeFirstAndFailOnlyCheck() {
    Result result = status("", withProblem("critical", false));
    assertThat(result.out()).startsWith("""
        Problems  1

        CRITICAL  new-code: It fails.
                  - nexus-1: why
                  Fix it.
                  Next: spike status

        Cluster   00ff
        """);
    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(status(" --check", withProblem("critical", false)).exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(status(" --check", withProblem("critical", true)).exitCode()).isEqualTo(ExitCode.OK);
    assertThat(status(" --check", HEALTHY).exitCode()).isEqualTo(ExitCode.OK);
    assertThat(status(" --check", withProblem("critical", true)).out())
        .isEqualTo("Problems  none\nAccepted  new-code\n");
    assertThat(status(" --check", withProblem("critical", false)).out()).endsWith("Next: spike status\n");
  }

  @Test
  void outageExitsNotReadyDespiteUnsealedLeader() {
    assertThat(status("", withProblem("outage", false)).exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(status(" --check", withProblem("outage", true)).exitCode()).isEqualTo(ExitCode.NOT_READY);
  }

  @Test
  void clientAddsItsOwnExpiringCertificate() {
    ClusterAnswer cluster = new ClusterAnswer("", true, List.of(), List.of(), null, "n", 1, null, null, null, null,
        false, null, null, null)
        .withProblems(List.of());
    try (SvidSource source = FakeNexus.AUTHORITY.svidSource(FakeNexus.NEXUS)) {
      Instant expiry = source.current().chain().getFirst().getNotAfter().toInstant();
      assertThat(StatusProblems.of(cluster, new Credentials.Svid(source), expiry.minusSeconds(1)).unaccepted())
          .extracting(ClusterProblem::code).containsExactly("client-certificate-expiring");
    }
  }

  /** A command checks its flags and arguments before it connects. */
  @Test
  void suggestedCommandsAreValid(@TempDir Path directory) {
    assertThat(Stream.of(ProblemCode.values()).map(code -> code.toProblem(List.of(), false).command()).distinct())
        .allSatisfy(command -> {
          Shell shell = new Shell((_, _) -> {
            throw new CommandException(ExitCode.UNAVAILABLE, "connecting");
          });
          shell.directory = directory;
          shell.environment.put("HOME", directory.toString());
          shell.input = ("spike:1:" + "01".repeat(32)).getBytes(StandardCharsets.US_ASCII);
          assertThat(shell.run(command.substring("spike ".length())).err()).as(command).containsAnyOf("connecting",
              "--yes");
        });
  }

  @Test
  void unsavedShardIsShownAndFailsCheck() {
    String failed = HEALTHY.replace("'holds-shard'",
        "'holds-shard','storage':'failed','reason':'no credentials found'");
    assertThat(status("", failed).exitCode()).isEqualTo(ExitCode.OK);
    Result result = status(" --require-saved-shards", failed);
    assertThat(result.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(result.out()).endsWith("""
        KEEPER    STATE        STORAGE  ADDRESS
        keeper-1  holds-shard  failed   https://127.0.0.1:8443  no credentials found
        """);
    assertThat(status(" --require-saved-shards", HEALTHY).exitCode()).as("an older node").isEqualTo(ExitCode.CHANGES);
    assertThat(status(" --require-saved-shards", HEALTHY.replace("'holds-shard'", "'holds-shard','storage':'saved'"))
        .exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void jsonOutputIsPrettyPrintedServerResponse() {
    Result result = status(" -f json", HEALTHY);
    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(result.out().replaceAll("\n *", "").replace("\": ", "\":").strip())
        .isEqualTo(HEALTHY.replace('\'', '"'));
  }

  @Test
  void yamlUsesJsonFieldNames() {
    assertThat(status(" -f yaml", HEALTHY).out()).startsWith("clusterId: 00ff\ninitialized: true\nnodes:\n")
        .contains("\n- name: nexus-2\n", "\n  reason: no answer within 1 s\n", "position: \"1.42\"\n",
            "leader: nexus-1\n");
  }

  @Test
  void unreadyClusterIsShownAndExitsNotReady() {
    Result result = status("", "{'clusterId':'','initialized':false,'nodes':[],'keepers':[],'position':null,"
        + "'leader':null,'problems':[{'code':'no-serving-node','severity':'outage'}]}");
    assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(result.out()).contains("\nOUTAGE    ", "\nCluster ");
    assertThat(result.err()).isEmpty();
  }
}
