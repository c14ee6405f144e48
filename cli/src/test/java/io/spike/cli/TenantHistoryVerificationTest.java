package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.cli.audit.TestAuditLog;
import io.spike.cli.line.ExitCode;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a tenant's exported history offline, with the Java and Python verifiers. */
class TenantHistoryVerificationTest {

  private static final int MAX = 4;

  @TempDir
  private static Path directory;
  private static TestAuditLog log;
  private final Path file = directory.resolve("history");

  @BeforeAll
  static void fill() throws IOException {
    log = TestAuditLog.create(directory.resolve("log"));
    log.addPolicyHistory();
  }

  @AfterAll
  static void close() {
    log.close();
  }

  private void write(List<AuditHistory> pages) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      for (AuditHistory page : pages) {
        out.write(Codecs.of(AuditHistory.class).encode(page));
        out.write('\n');
      }
    }
  }

  private Shell.Result verify() {
    return Shell.real().run("audit", "verify", file.toString(), "--log-key", log.key());
  }

  private String python() throws Exception {
    Path out = directory.resolve("out");
    Process process = Prerequisites
        .start(new ProcessBuilder("python3", "../examples/verify.py", log.key(), file.toString())
            .redirectOutput(out.toFile()).redirectErrorStream(true));
    return process.waitFor() + " " + Files.readString(out);
  }

  private void assertRejected(List<AuditHistory> pages, String reason) throws Exception {
    write(pages);
    Shell.Result result = verify();
    assertThat(result.exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(reason);
    assertThat(python()).startsWith("8 not proven");
  }

  private static AuditHistory with(AuditHistory page, List<AuditSpan.Entry> entries) {
    return new AuditHistory(page.format(), page.logKey(), page.checkpoint(), page.tenant(), page.first(), page.last(),
        page.beside(), entries, page.signature(), 0);
  }

  private static <T> List<T> replaced(List<T> all, int index, List<T> by) {
    List<T> changed = new ArrayList<>(all);
    changed.remove(index);
    changed.addAll(index, by);
    return changed;
  }

  @Test
  void exportedHistoryProvesWritesAndPolicyChangesWithoutSecretValues() throws Exception {
    for (int max : List.of(1, MAX, 1000)) {
      write(log.history(max));
      assertThat(Files.readString(file)).doesNotContain("canary");
      Shell.Result proven = verify();
      assertThat(proven.err()).isEmpty();
      assertThat(proven.out()).contains("all 5 entries, under a signed checkpoint of " + log.size() + " entries")
          .containsPattern("SecretWritten  db/creds  v1  spiffe://spike.ist/spike/pilot/role/superuser")
          .containsPattern("SecretWritten  db/creds  v2  spiffe://spike.ist/spike/pilot/role/superuser")
          .contains("readers  v1  lets ^spiffe://spike.ist/app$ read, put at ^tenants/pepsi/old/",
              "readers  v2  lets ^spiffe://spike.ist/app$ read, put at ^tenants/pepsi/new/ except /a$ and /b$",
              "PolicyDeleted  readers")
          .doesNotContain("über");
      assertThat(python()).startsWith("0 proven").contains("all 5 entries of tenant 1");
    }
  }

  @Test
  @Tag("slow")
  void historyWithMissingEntryOrPageIsRejected() throws Exception {
    List<AuditHistory> pages = log.history(MAX);
    for (int page = 0; page < pages.size(); page++) {
      AuditHistory whole = pages.get(page);
      assertRejected(replaced(pages, page, List.of()),
          page == pages.size() - 1 ? "ends before its checkpoint" : "a page of the history is missing");
      for (int entry = 0; entry < whole.entries().size(); entry++) {
        assertRejected(replaced(pages, page, List.of(with(whole, replaced(whole.entries(), entry, List.of())))),
            "do not match the tenant's signed history: one is missing");
      }
    }
  }

  @Test
  void historyWithTenantIdBeyond32BitsIsRejected() throws Exception {
    for (long more : List.of(1L << 32, -1L << 32)) {
      assertRejected(log.history(MAX).stream()
          .map(page -> new AuditHistory(page.format(), page.logKey(), page.checkpoint(), page.tenant() + more,
              page.first(), page.last(), page.beside(), page.entries(), page.signature(), 0))
          .toList(), "has an invalid tenant number");
    }
  }

  @Test
  void verifyingHistoryFromNamedPipeIsUsageError() throws Exception {
    write(log.history(MAX));
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("sh", "-c", "cat \"$0\" > \"$1\"", file.toString(), pipe.toString()).start();
    Shell.Result result = Shell.real().run("audit", "verify", pipe.toString(), "--log-key", log.key());
    writer.waitFor();
    assertThat(result).isEqualTo(new Shell.Result(ExitCode.USAGE, "",
        "Error: '" + pipe + "' is not a regular file; save the history to a file first, because it is read twice.\n"));
  }

  @Test
  void alteredOrMissingPolicyTextIsRejected() throws Exception {
    AuditHistory whole = log.history(1000).getFirst();
    int at = whole.entries().size() - 2;
    AuditSpan.Entry policy = whole.entries().get(at);
    OpenedPart older = whole.entries().get(at - 1).parts().getLast();
    assertThat(policy.parts()).hasSize(2);
    for (List<OpenedPart> parts : List.of(List.of(policy.parts().getFirst(), older),
        List.of(policy.parts().getFirst()))) {
      AuditSpan.Entry changed = new AuditSpan.Entry(policy.entry(), parts, policy.seed(), policy.answers());
      assertRejected(List.of(with(whole, replaced(whole.entries(), at, List.of(changed)))),
          parts.size() == 2
              ? "the text does not match the entry's commitment"
              : "the file has no evidence that the log removed them");
    }
  }
}
