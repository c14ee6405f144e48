package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.cli.Shell.Result;
import io.spike.cli.audit.TestAuditLog;
import io.spike.cli.line.ExitCode;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks the output of {@code spike audit query --prove} with the Java and Python verifiers. */
class AuditQueryProofTest {

  private static final String QUERY = "/v1/audit/query";

  @TempDir
  private Path directory;
  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private TestAuditLog log;
  private final Shell shell = nexus.shell();
  private String file = "";

  @BeforeEach
  void start() throws IOException {
    log = TestAuditLog.create(directory.resolve("store"));
    file = directory.resolve("answer.json").toString();
    nexus.respond("/v1/audit/key", 200, log.key());
  }

  @AfterEach
  void stop() {
    log.close();
  }

  private static String page(String records, String next, long first, long last) {
    return "{'records':[" + records + "],'next':'" + next + "','first':" + first + ",'last':" + last + "}";
  }

  private static String record(long sequence, long ordinal) {
    return "{'position':'1." + sequence + "','ordinal':" + ordinal + ",'time':'2026-01-02T03:04:05Z',"
        + "'last':'2026-01-02T03:04:05Z','count':1,'operation':'secret get','path':'db/other'}";
  }

  private Result verify(String... flags) {
    return shell.run(
        Stream.concat(Stream.of("audit", "verify", file, "--log-key", log.key()), Stream.of(flags))
            .toArray(String[]::new));
  }

  private String python(String... flags) throws Exception {
    Path out = directory.resolve("out");
    List<String> command = new ArrayList<>(List.of("python3", "../examples/verify.py", log.key()));
    command.addAll(List.of(flags));
    command.add(file);
    Process process = Prerequisites.start(new ProcessBuilder(command)
        .redirectOutput(out.toFile()).redirectErrorStream(true));
    return process.waitFor() + " " + Files.readString(out);
  }

  private void writeWithout(AuditFindings whole, int entry, int recordIndex) throws IOException {
    AuditSpan span = whole.span();
    List<AuditSpan.Entry> entries = new ArrayList<>(span.entries());
    AuditSpan.Entry old = entries.remove(entry);
    if (recordIndex >= 0) {
      List<byte[]> accessEntry = new ArrayList<>(old.answers());
      accessEntry.remove(recordIndex);
      entries.add(entry, new AuditSpan.Entry(old.entry(), old.parts(), old.seed(), accessEntry));
    }
    Files.write(Path.of(file),
        Codecs.of(AuditFindings.class).encode(new AuditFindings(whole.format(), whole.query(), List.of(),
            new AuditSpan(span.format(), span.logKey(), span.checkpoint(), span.first(), span.beside(), entries,
                span.support(), 0))));
  }

  @Test
  void queryProofVerifiesAndFailsIfAnyRecordIsRemoved() throws Exception {
    long accessEntry = log.recordAccesses();
    nexus.respond(QUERY, 200, page(record(accessEntry, 0), "n", 4, accessEntry))
        .respond(QUERY + " {'path':'db/creds','from':4,'after':'n','limit':100}", 200,
            page(record(6, 0), "", 4, accessEntry + 100))
        .respond("/v1/audit/span {'first':4,'last':" + accessEntry + ",'support':true}", 200, log.span(4, accessEntry));
    Result found = shell.run("audit", "query", "--path", "db/creds", "--from", "4", "--prove", file);
    assertThat(found.err()).isEmpty();
    assertThat(found.out()).hasLineCount(3).contains("1." + accessEntry, "1.6");

    String query = "--path 'db/creds' --from 4 --to " + accessEntry;
    assertThat(verify().out()).contains("Query      " + query + "\n",
        "Found      2, marked * among all records in the range\n",
        "Entries    4 to " + accessEntry + ", complete", "\n6 *        ", "\n4          ")
        .containsPattern("\n" + accessEntry + " +[^*\n]* db/other ")
        .containsPattern("\n" + accessEntry + " \\* +[^\n]* db/creds ");
    assertThat(python()).startsWith("0 proven").contains("found: 2, by \"" + query + "\"");

    AuditFindings whole = Codecs.of(AuditFindings.class).decode(Files.readAllBytes(Path.of(file)));
    for (int entry = 0; entry < whole.span().entries().size(); entry++) {
      writeWithout(whole, entry, -1);
      assertThat(verify().exitCode()).as("without entry %d", entry).isEqualTo(ExitCode.VERIFICATION_FAILED);
    }
    assertThat(python()).startsWith("8 not proven");
    writeWithout(whole, (int) (accessEntry - 4), 0);
    assertThat(verify().err()).contains("the access records do not match entry", ": one is missing or was modified");
    assertThat(python()).startsWith("8 not proven").contains("an answer is missing");
  }

  @Test
  void proofReplacesFileOnlyOnSuccess() throws Exception {
    Files.writeString(Path.of(file), "earlier");
    Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-r--r--"));
    nexus.respond(QUERY, 200, page("", "", 4, 5)).respond("/v1/audit/span", 500, "");
    assertThat(shell.run("audit", "query", "--prove", file).exitCode()).isNotZero();
    assertThat(Path.of(file)).hasContent("earlier");

    nexus.respond("/v1/audit/span", 200, log.span(4, 5));
    assertThat(shell.run("audit", "query", "--from", "4", "--prove", file).err())
        .startsWith("Error: The result cannot be proven: record 0 of entry 4 matches the query");
    assertThat(Path.of(file)).hasContent("earlier");
    assertThat(shell.run("audit", "query", "--from", "4", "--until", "2026-01-01", "--prove", file).err())
        .contains("spike: accesses just before --until may be recorded after the entries in the file");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(file)))).endsWith("---");
    assertThat(verify().exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void pythonVerifierFailsWithoutProofFileArgument() throws Exception {
    for (List<String> flags : List.of(List.<String>of(), List.of("--removed"))) {
      List<String> command = new ArrayList<>(List.of("python3", "../examples/verify.py", log.key()));
      command.addAll(flags);
      assertThat(Prerequisites.start(new ProcessBuilder(command).redirectErrorStream(true)
          .redirectOutput(directory.resolve("out").toFile())).waitFor()).isEqualTo(1);
    }
  }

  @Test
  void proofWithRecordsDeletedByRetentionVerifiesOnlyWithOptInFlag() throws Exception {
    long accessEntry = log.recordAccesses();
    log.expire(accessEntry);
    Files.writeString(Path.of(file), log.span(accessEntry, accessEntry));
    assertThat(verify())
        .isEqualTo(new Result(ExitCode.VERIFICATION_FAILED, "", "Error: Verification failed: the span lacks "
            + "the records of 1 of its entries, which were removed by retention or tenant erasure. Use --removed to accept this.\n"));
    assertThat(verify("--removed").out()).contains("Closed     1 of them had their records removed\n");
    assertThat(python()).startsWith("8 not proven").contains("lacks what is told by 1 of its entries");
    assertThat(python("--removed")).startsWith("0 proven");
  }

  @Test
  @Tag("slow")
  void verifyRejectsNonMatchingOrDuplicateResults() throws Exception {
    long accessEntry = log.recordAccesses();
    AuditSpan span = Codecs.of(AuditSpan.class).decode(log.span(3, accessEntry).getBytes(UTF_8));
    for (AuditFindings.Found wrong : List.of(new AuditFindings.Found(2, 0), new AuditFindings.Found(accessEntry + 1, 0),
        new AuditFindings.Found(4, 1), new AuditFindings.Found(4, -1), new AuditFindings.Found(accessEntry, 2))) {
      write(List.of(new AuditFindings.Found(accessEntry, 1), wrong), span);
      assertThat(verify().err()).contains("which does not match the query");
      assertThat(python()).startsWith("8 not proven");
    }
    AuditFindings.Found last = new AuditFindings.Found(accessEntry, 1);
    write(List.of(last), span);
    assertThat(verify().out()).contains("Found      1, ");
    assertThat(python()).startsWith("0 proven");
    write(List.of(last, last), span);
    assertThat(verify().err()).contains("is listed twice in the results");
    assertThat(python()).startsWith("8 not proven");
  }

  private void write(List<AuditFindings.Found> found, AuditSpan span) throws IOException {
    Files.write(Path.of(file),
        Codecs.of(AuditFindings.class)
            .encode(new AuditFindings(AuditFindings.FORMAT, "--path 'db/other' --from '3'", found, span)));
  }

  @Test
  void proofRequestIsRejectedForOversizedRangeOrCountQuery() {
    nexus.respond(QUERY, 200, page("", "n", 7, 1007));
    assertThat(shell.run("audit", "query", "--prove", file)).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: the query covers 1001 log entries (7 to 1007), but a proof is limited to 1000; narrow it with --since"
            + " and --until, or with --from and --to.\n"));
    assertThat(Path.of(file)).doesNotExist();
    assertThat(shell.run("audit", "query", "--count", "--prove", file).err()).isEqualTo(
        "Error: --prove covers all matching records and cannot be used with --limit, --count or --group-by.\n");
  }
}
