package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.util.HashSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditEntriesTest {

  private static final String LOG = "/v1/audit/log";
  private static final String ENTRY = "{'position':'1.7','time':'2026-01-02T03:04:05.6Z','tenant':1,'tenantName':'acme',"
      + "'kind':'SecretWritten','version':2,'facts':'keeps 10','descriptor':{'actor':'spiffe://spike.ist/x','path':'db',"
      + "'policy':'superuser','reason':'','address':'127.0.0.1','operation':''},'stamp':'2026-01-02T03:04:05Z',"
      + "'generation':1,'previous':6,'ordinal':0,'count':1,'size':283,'leaf':'00112233445566778899','stream':'aa',"
      + "'actorId':'bb','request':'cc','parts':[{'part':2,'size':64,'commitment':'dd','kept':true}]}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  @Test
  void entryIsPrintedAsTextOrJsonLine() {
    nexus.respond(LOG, 200, "{'entries':[" + ENTRY + "],'next':8,'newest':7}");
    assertThat(shell.run("audit query --from 7 --kind SecretWritten")).isEqualTo(new Result(ExitCode.OK,
        "7  2026-01-02T03:04:05.600Z  SecretWritten  tenants/acme/db  v2  283 B  001122334455  spiffe://spike.ist/x  "
            + "keeps 10\n",
        ""));
    assertThat(shell.run("audit query --entries -f json").out()).isEqualTo(ENTRY.replace('\'', '"') + "\n");
    assertThat(nexus.requests).containsExactly(LOG + " {'from':7,'to':0,'kind':'SecretWritten','closeCounts':true}",
        LOG + " {'from':0,'to':0,'kind':'','closeCounts':true}");
  }

  @Test
  void undecryptableEntriesAreListedAndReported() {
    String sealed = ENTRY.replaceFirst("'descriptor':\\{.*?}", "'withheld':'sealed'");
    nexus.respond(LOG, 200, "{'entries':[" + sealed + "],'next':8,'newest':7}");
    Result result = shell.run("audit query --entries");
    assertThat(result.out()).contains("SecretWritten");
    assertThat(result.err()).contains("entry 1.7 of tenant acme (sealed) has no details");
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
  }

  @Test
  void logEntryReasonIsPrintedAtEndOfLine() {
    String restored = ENTRY.replace("SecretWritten", "Unsealed").replace("keeps 10", "from recovery shards")
        .replace("'reason':''", "'reason':'shard 1 by a, shard 3 by b'");
    nexus.respond(LOG, 200, "{'entries':[" + restored + "],'next':8,'newest':7}");
    assertThat(shell.run("audit query --entries").out())
        .endsWith("  from recovery shards: shard 1 by a, shard 3 by b\n");
  }

  @Test
  void pagingStopsAtNewestOrRequestedEntry() {
    nexus
        .respond(LOG + " {'from':0,'to':0,'kind':'','closeCounts':true}", 200,
            "{'entries':[" + ENTRY + "],'next':5,'newest':7}")
        .respond(LOG + " {'from':5,'to':0,'kind':''}", 200, "{'entries':[" + ENTRY + "],'next':8,'newest':7}");
    assertThat(shell.run("audit query --entries").out()).hasLineCount(2);
    nexus.respond(LOG + " {'from':0,'to':6,'kind':''}", 200, "{'entries':[],'next':6,'newest':9}")
        .respond(LOG + " {'from':6,'to':6,'kind':''}", 200, "{'entries':[" + ENTRY + "],'next':7,'newest':9}");
    assertThat(shell.run("audit query --entries --to 6").out()).hasLineCount(1);
    assertThat(nexus.requests).hasSize(4);
  }

  @Test
  @Tag("slow")
  void followPrintsNewEntriesUntilInterrupted() throws Exception {
    nexus.respond(LOG, 200, "{'entries':[],'next':8,'newest':7}");
    var following = new FutureTask<>(() -> shell.run("audit query --follow --kind SecretWritten"));
    Thread thread = Thread.ofVirtual().start(following);
    await().until(() -> nexus.requests.contains(LOG + " {'from':8,'to':0,'kind':''}"));
    nexus.respond(LOG + " {'from':8,'to':0,'kind':''}", 200,
        "{'entries':[" + ENTRY + "," + ENTRY.replace("SecretWritten", "Unsealed") + "],'next':9,'newest':8}");
    nexus.respond(LOG, 200, "{'entries':[],'next':9,'newest':8}");
    await().until(() -> nexus.requests.contains(LOG + " {'from':9,'to':0,'kind':''}"));
    thread.interrupt();
    assertThat(following.get(10, TimeUnit.SECONDS).out()).contains("SecretWritten").hasLineCount(1);
  }

  @Test
  @Tag("slow")
  void followSurvivesOutageLongerThanTimeout() throws Exception {
    String next = LOG + " {'from':8,'to':0,'kind':''}";
    nexus.respond(LOG, 200, "{'entries':[],'next':8,'newest':7}").respond(next, 503, "{'err':'state_not_ready'}");
    var following = new FutureTask<>(() -> shell.run("audit query --follow --from 1 --timeout 2s"));
    Thread thread = Thread.ofVirtual().start(following);
    // Retries reuse the request ID, so a third ID shows that a whole call has timed out.
    await().until(() -> new HashSet<>(nexus.requestIds).size() > 2);
    nexus.respond(next, 200, "{'entries':[" + ENTRY + "],'next':9,'newest':8}")
        .respond(LOG, 200, "{'entries':[],'next':9,'newest':8}");
    await().until(() -> nexus.requests.contains(LOG + " {'from':9,'to':0,'kind':''}"));
    thread.interrupt();
    Result result = following.get(10, TimeUnit.SECONDS);
    assertThat(result.out()).contains("SecretWritten").hasLineCount(1);
    assertThat(result.err()).startsWith("spike: the log is unavailable, retrying: ");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      audit query --entries --from 0        | --from: '0' is not a log position such as 1.42 or a sequence number of 1 or more.
      audit query --entries --to x          | --to: 'x' is not a log position such as 1.42 or a sequence number of 1 or more.
      audit query --entries -f yaml         | log entries cannot be printed as YAML or CSV; use -f json for one object per line.
      audit query --follow --path a | --follow cannot be used with --path.
      audit query --follow --to 3 | --follow cannot be used with --to.
      """)
  void invalidArgumentsFailBeforeConnecting(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void listingReportsNodeWithOpenCounts() {
    nexus.respond(LOG, 200, "{'entries':[],'next':8,'newest':7,"
        + "'gaps':[{'reason':'node_unreachable','tenant':'','message':'nexus-2 is silent'}]}");
    Shell.Result result = nexus.shell().run("audit query --entries");
    assertThat(result.exitCode()).isEqualTo(9);
    assertThat(result.err()).contains("nexus-2 is silent");
  }
}
