package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AuditSpan;
import io.spike.api.wire.Codecs;
import io.spike.client.audit.SpanVerifier;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks complete and incomplete spans with the Java verifier and examples/verify.py. */
class AuditRangeProofVerifierTest {

  @TempDir
  static Path directory;

  private static TestAuditLog log;
  private static long accessEntry;

  @BeforeAll
  static void fill() throws IOException {
    log = TestAuditLog.create(directory.resolve("log"));
    accessEntry = log.recordAccesses();
  }

  @AfterAll
  static void close() {
    log.close();
  }

  private static void assertRejected(AuditSpan span, String reason) throws Exception {
    byte[] json = Codecs.of(AuditSpan.class).encode(span);
    assertThatThrownBy(() -> SpanVerifier.verify(json, VerifierKey.parse(log.key())))
        .isInstanceOf(UnprovenException.class).hasMessageContaining(reason);
    assertThat(python(json)).startsWith("8 not proven");
  }

  private static String python(byte[] json) throws Exception {
    return python(log.key(), json);
  }

  private static String python(String key, byte[] json) throws Exception {
    Path file = Files.write(directory.resolve("span.json"), json);
    Path out = directory.resolve("out");
    Process process = Prerequisites.start(new ProcessBuilder("python3", "../examples/verify.py", key, file.toString())
        .redirectOutput(out.toFile()).redirectErrorStream(true));
    return process.waitFor() + " " + Files.readString(out);
  }

  private static <T> List<T> without(List<T> all, int index) {
    List<T> rest = new ArrayList<>(all);
    rest.remove(index);
    return rest;
  }

  @Test
  void proofOfEveryLogRangeVerifiesAndContainsAllAccessRecords() throws Exception {
    for (long first = 1; first <= log.size(); first++) {
      for (long last = first; last <= log.size(); last++) {
        SpanVerifier.Proven proven = SpanVerifier.verify(log.span(first, last).getBytes(UTF_8),
            VerifierKey.parse(log.key()));
        boolean includesAccessEntry = first <= accessEntry && accessEntry <= last;
        assertThat(proven.records()).hasSize((int) (last - first + 1) + (includesAccessEntry ? 2 : 0));
        assertThat(proven.closed()).isZero();
      }
    }
    String span = log.span(3, accessEntry);
    assertThat(span).doesNotContain("canary");
    assertThat(SpanVerifier.verify(span.getBytes(UTF_8), VerifierKey.parse(log.key())).records().getLast().record()
        .path()).isEqualTo("db/other");
    assertThat(python(span.getBytes(UTF_8))).startsWith("0 proven").contains("all of them, with 2 answers");
  }

  @Test
  void gapBeforeFirstAccessRecordOfNodeIsReported() throws Exception {
    try (TestAuditLog begun = TestAuditLog.create(directory.resolve("begun"))) {
      long at = begun.recordAccesses(5);
      byte[] span = begun.span(at, at).getBytes(UTF_8);
      assertThat(SpanVerifier.verify(span, VerifierKey.parse(begun.key())).records())
          .anySatisfy(each -> assertThat(each.record().path()).isEqualTo("answers 1 to 4 of nexus-1"));
      assertThat(python(begun.key(), span)).startsWith("0 proven").contains("2 answers, 4 are missing");
    }
  }

  @Test
  @Tag("slow")
  void proofWithMissingLogEntryOrAccessRecordIsRejected() throws Exception {
    AuditSpan span = Codecs.of(AuditSpan.class).decode(log.span(3, accessEntry).getBytes(UTF_8));
    for (int i = 0; i < span.entries().size(); i++) {
      assertRejected(new AuditSpan(span.format(), span.logKey(), span.checkpoint(), span.first(), span.beside(),
          without(span.entries(), i), List.of(), 0), "");
    }
    AuditSpan.Entry lastEntry = span.entries().getLast();
    List<AuditSpan.Entry> entries = new ArrayList<>(span.entries());
    entries.set(entries.size() - 1,
        new AuditSpan.Entry(lastEntry.entry(), lastEntry.parts(), lastEntry.seed(), without(lastEntry.answers(), 0)));
    assertRejected(
        new AuditSpan(span.format(), span.logKey(), span.checkpoint(), span.first(), span.beside(), entries, List.of(),
            0),
        "the access records do not match entry");
  }
}
