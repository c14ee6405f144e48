package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle;
import io.spike.api.AuditQuery;
import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings;
import io.spike.api.audit.AuditFindings.Found;
import io.spike.api.text.Printable;
import io.spike.api.wire.Codecs;
import io.spike.cli.audit.TestAuditLog;
import io.spike.cli.line.ExitCode;
import io.spike.client.audit.ProvenQuery;
import io.spike.store.index.OperationNames;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both verifiers compute the result of a query as a node's index does, and reject any other. */
class AuditQueryProofVerifiersTest {

  private static final int PROVEN = ExitCode.OK;
  private static final int REJECTED = ExitCode.VERIFICATION_FAILED;

  @TempDir
  private Path directory;
  private TestAuditLog log;
  private final Map<String, Integer> expected = new LinkedHashMap<>();
  private final Map<String, String> queries = new LinkedHashMap<>();

  @BeforeEach
  void open() throws IOException {
    log = TestAuditLog.create(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    log.close();
  }

  private AuditSpan span(long first, long last) throws Exception {
    return Codecs.of(AuditSpan.class).decode(log.span(first, last).getBytes(UTF_8));
  }

  private void expect(int exitCode, byte[] proof) throws IOException {
    expected.put(Files.write(directory.resolve(expected.size() + ".json"), proof).toString(), exitCode);
  }

  private void expect(int exitCode, String format, String query, List<Found> found, AuditSpan span) throws IOException {
    queries.put(directory.resolve(expected.size() + ".json").toString(), query);
    expect(exitCode, Codecs.of(AuditFindings.class).encode(new AuditFindings(format, query, found, span)));
  }

  private void assertBothVerifiers() throws Exception {
    List<String> command = new ArrayList<>(List.of("python3", "../examples/verify.py", log.key(), "--removed"));
    command.addAll(expected.keySet());
    Path out = directory.resolve("out");
    Prerequisites.start(new ProcessBuilder(command).redirectOutput(out.toFile()).redirectErrorStream(true)).waitFor();
    String python = "\n" + Files.readString(out);
    Shell shell = Shell.real();
    expected.forEach((file, exitCode) -> {
      Shell.Result java = shell.run("audit", "verify", file, "--log-key", log.key(), "--removed");
      assertThat(java.exitCode()).as("%s%s", queries.getOrDefault(file, file), java.err()).isEqualTo(exitCode);
      assertThat(python).contains("\n" + Map.of(PROVEN, "proven ", REJECTED, "not proven ", ExitCode.INCOMPLETE,
          "incomplete ").get(exitCode) + file);
    });
  }

  private static String pick(Random random, String... values) {
    return random.nextInt(4) > 0 ? "" : values[random.nextInt(values.length)];
  }

  @Test
  @Tag("slow")
  void javaAndPythonVerifiersAcceptOnlyExactServerQueryResult() throws Exception {
    log.recordAccesses();
    log.addPolicyHistory();
    log.addTenantActivity();
    Instant middle = Instant.parse(log.bundle(12).record().time());
    Random random = new Random(34);
    List<AuditQuery> cases = new ArrayList<>();
    cases.add(new AuditQuery(null, TestAuditLog.PRESENTER, "", "", "", "", "", "", "", null, null, 4, 0, "", 0, ""));
    List<String> logins = List.of(TestAuditLog.LOGIN, "*", "*:o'neil[?]*@**.com");
    for (String login : logins) {
      cases.add(new AuditQuery(null, "", "", "", "", "", "", "", "", null, null, 4, 0, "", 0, "", login));
    }
    for (String operation : OperationNames.all()) {
      cases.add(new AuditQuery(null, "", "", "", operation, "", "", "", "", null, null, 4, 0, "", 0, ""));
    }
    for (int i = 0; i < 150; i++) {
      cases.add(new AuditQuery(random.nextBoolean() ? null : random.nextBoolean() ? "" : "pepsi",
          pick(random, "spiffe://spike.ist/app", "spiffe://spike.ist/spike/pilot/role/superuser"),
          pick(random, "db/creds", "tenants/pepsi/db/creds", "tenants/pepsi/it's --node 'x", "pepsi", "readers"),
          pick(random, "tenants/pe", "tenants/pepsi/db/", "db"), pick(random, "secret", "tenant", "secret get"),
          pick(random, "done", "failed", "denied", "api_not_found"), pick(random, "readers", "pepsi/readers", "role r"),
          "", pick(random, "nexus-1", "nexus-2", "nexus-3"), random.nextInt(5) == 0 ? middle : null,
          random.nextInt(5) == 0 ? middle.plusSeconds(2) : null, 4, 0, "", 0, ""));
    }
    AuditSpan span = span(4, log.size());
    List<List<Found>> results = log.search(cases, directory.resolve("index"));
    for (int i = 0; i < cases.size(); i++) {
      String query = ProvenQuery.text(cases.get(i), log.size());
      List<Found> found = results.get(i);
      if (found.isEmpty()) {
        // Signatures are slow in Python: a sample of the many empty results is enough.
        if (i % 6 == 0) {
          expect(PROVEN, AuditFindings.FORMAT_2, query, found, span);
          expect(REJECTED, AuditFindings.FORMAT_2, query, List.of(new Found(4, 0)), span);
        }
      } else {
        expect(PROVEN, AuditFindings.FORMAT_2, query, found, span);
        expect(REJECTED, AuditFindings.FORMAT_2, query, found.subList(1, found.size()), span);
      }
    }
    assertThat(results.getFirst()).as("by the presenter").hasSize(2);
    assertThat(results.subList(1, 1 + logins.size())).as("by login").containsOnly(results.getFirst());
    for (String other : List.of("tenants/pepsi/idp:", "*.com*.com", "*@*neil*", "idp:*")) {
      String query = "--login '" + other + "' --from 4 --to " + log.size();
      expect(PROVEN, AuditFindings.FORMAT_2, query, List.of(), span);
    }
    assertThat(results).filteredOn(found -> !found.isEmpty()).hasSizeGreaterThan(40);
    assertBothVerifiers();
  }

  @Test
  void javaAndPythonVerifiersEscapeLoginNameInOutput() throws Exception {
    log.addTenantActivity();
    long write = log.search(List.of(AuditQuery.EVERYTHING.withLogin(TestAuditLog.LOGIN)), directory.resolve("index"))
        .getFirst().stream().mapToLong(Found::sequence).min().orElseThrow();
    expect(PROVEN, Codecs.of(AuditBundle.class).encode(log.bundle(write)));
    expect(PROVEN, Codecs.of(AuditSpan.class).encode(span(write, write + 1)));
    assertBothVerifiers();

    List<String> printed = expected.keySet().stream()
        .map(file -> Shell.real().run("audit", "verify", file, "--log-key", log.key()).out()).toList();
    String login = Printable.line(TestAuditLog.LOGIN);
    assertThat(printed.getFirst()).contains("\nLogin      " + login + "\n");
    assertThat(printed.getLast().lines()).filteredOn(line -> line.contains("(login " + login + ")")).hasSize(2);
    assertThat(directory.resolve("out")).content()
        .contains("\"login\": \"tenants/pepsi/idp:o'neil[?]\\n\\ud83d\\ude00@example.com\"");
  }

  @Test
  void emptyResultIsNotProvenByTruncatedRangeOrWithoutTenantNames() throws Exception {
    String query = "--path 'tenants/pepsi/db/creds' --from 4 --to 6";
    AuditSpan span = span(4, 6);
    AuditSpan nameless = new AuditSpan(AuditSpan.FORMAT, span.logKey(), span.checkpoint(), 4, span.beside(),
        span.entries(), List.of(), 0);
    expect(PROVEN, AuditFindings.FORMAT_2, query, List.of(new Found(4, 0)), span);
    expect(REJECTED, AuditFindings.FORMAT_2, query, List.of(), span(5, 6));
    expect(REJECTED, AuditFindings.FORMAT_2, query, List.of(new Found(4, 0)), span(4, 5));
    expect(REJECTED, AuditFindings.FORMAT_2, "--paths 'x' --from 4 --to 6", List.of(), span);
    expect(ExitCode.INCOMPLETE, AuditFindings.FORMAT_2, query, List.of(), nameless);
    expect(ExitCode.INCOMPLETE, AuditFindings.FORMAT_2, "--request 'r' --from 4 --to 6", List.of(), span);
    assertBothVerifiers();
  }

  @Test
  void proofThatOmitsCountAcrossUntilIsIncomplete() throws Exception {
    long entry = log.recordCount(Instant.parse("2026-01-02T03:00:00Z"), Instant.parse("2026-01-02T03:09:00Z"));
    AuditSpan span = span(1, entry);
    String query = "--operation 'secret get' --to " + entry + " --until 2026-01-02T";
    expect(ExitCode.INCOMPLETE, AuditFindings.FORMAT_2, query + "03:05:00Z", List.of(), span);
    expect(PROVEN, AuditFindings.FORMAT_2, query + "03:05:00Z", List.of(new Found(entry, 0)), span);
    expect(PROVEN, AuditFindings.FORMAT_2, query + "02:59:59Z", List.of(), span);
    expect(REJECTED, AuditFindings.FORMAT_2, query + "03:09:00Z", List.of(), span);
    assertBothVerifiers();
  }

  @Test
  void proofInFormatVersion1IsVerifiedByRerunningQuery() throws Exception {
    long accessEntry = log.recordAccesses();
    AuditSpan span = span(1, accessEntry);
    String query = "--path 'db/creds' --outcome 'done' --from '1.1' --to '1.9999'";
    expect(PROVEN, AuditFindings.FORMAT, query, List.of(new Found(accessEntry, 0)), span);
    expect(REJECTED, AuditFindings.FORMAT, query, List.of(), span);
    expect(PROVEN, AuditFindings.FORMAT, "--path 'it's' --since 2026-01-01T00:00:00Z", List.of(), span);
    assertBothVerifiers();
  }

  private byte[] stripped(AuditSpan span, int index, boolean stripAccessRecords) {
    List<AuditSpan.Entry> entries = new ArrayList<>(span.entries());
    AuditSpan.Entry old = entries.get(index);
    entries.set(index, new AuditSpan.Entry(old.entry(), stripAccessRecords ? old.parts() : List.of(), old.seed(),
        stripAccessRecords ? List.of() : old.answers()));
    return Codecs.of(AuditSpan.class)
        .encode(new AuditSpan(span.format(), span.logKey(), span.checkpoint(), span.first(),
            span.beside(), entries, span.support(), 0));
  }

  @Test
  void missingRecordsAreAcceptedOnlyIfLogShowsTheirRemoval() throws Exception {
    long expired = log.recordAccesses();
    long kept = log.recordAccesses(3);
    expect(REJECTED, stripped(span(expired, expired), 0, true));
    log.expire(expired);
    AuditSpan span = span(4, kept);
    assertThat(span.entries().get((int) expired - 4).answers()).isEmpty();
    expect(PROVEN, Codecs.of(AuditSpan.class).encode(span));
    expect(REJECTED, stripped(span, (int) kept - 4, true));
    for (long withDescriptor : List.of(4L, 6L, expired)) {
      expect(REJECTED, stripped(span, (int) withDescriptor - 4, false));
    }
    AuditSpan.Support removal = span.support().getLast();
    expect(REJECTED, Codecs.of(AuditSpan.class).encode(new AuditSpan(span.format(), span.logKey(), span.checkpoint(), 4,
        span.beside(), span.entries(), List.of(new AuditSpan.Support(removal.entry(), List.of(), removal.parts())),
        0)));
    log.erase();
    assertThat(span(4, 5).entries().getFirst().parts()).isEmpty();
    expect(PROVEN, Codecs.of(AuditSpan.class).encode(span(4, 5)));
    expect(REJECTED, stripped(span(4, 5), 1, false));
    assertBothVerifiers();
  }
}
