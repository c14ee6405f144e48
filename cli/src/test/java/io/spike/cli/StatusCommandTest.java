package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCommandTest {

  private static final String ROUTE = "/v1/cluster";
  private static final String HEALTHY = "{'clusterId':'00ff','initialized':true,'nodes':["
      + "{'name':'nexus-1','address':'https://127.0.0.1:8553','role':'leader','term':3,'appliedIndex':120,'lag':0,"
      + "'seal':'unsealed','version':'0.1.0','clockOffset':1500},{'name':'nexus-2','address':'https://127.0.0.1:8653','role':'unreachable',"
      + "'term':0,'appliedIndex':0,'lag':-1,'seal':'unknown','version':'','reason':'no answer within 1 s'}],"
      + "'keepers':[{'name':'keeper-1','address':'https://127.0.0.1:8443','state':'holds-shard'}],"
      + "'position':'1.42','leader':'nexus-1','term':3}";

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
        .contains("    - name: nexus-2\n", "      reason: no answer within 1 s\n", "position: \"1.42\"\n",
            "leader: nexus-1\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'clusterId':'','initialized':false,'nodes':[],'keepers':[],'position':null,'leader':null}",
      "{'clusterId':'00','initialized':true,'nodes':[{'name':'n','seal':'unsealed'}],'leader':null}",
      "{'clusterId':'00','initialized':true,'nodes':[{'name':'n','seal':'sealed'}],'leader':'n'}"})
  void unreadyClusterIsShownAndExitsNotReady(String response) {
    Result result = status("", response);
    assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(result.out()).startsWith("Cluster ");
    assertThat(result.err()).isEmpty();
  }
}
