package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.audit.AuditLine;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class AuditStreamTest {

  private static final AuditLine READ = new AuditLine("nexus-2", "r-1", Instant.parse("2026-11-22T01:02:03.5Z"),
      Duration.ofNanos(1_500_000), "spiffe://spike.ist/app", "10.0.0.7", "secret get", "/v1/store/secrets?action=get",
      "tenants/acme/db/creds", "acme", 200, "policy db", "", "1.42");
  private static final AuditLine DENIED = new AuditLine("nexus-2", "r-2", Instant.parse("2026-11-22T01:02:03Z"),
      Duration.ZERO, "spiffe://spike.ist/app", "10.0.0.7", "secret get", "/v1/store/secrets?action=get",
      "a\n<b>", "", 401, "", "access_unauthorized: no policy", "");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The data passed to the sink, one element per write. */
  private final List<String> writes = Collections.synchronizedList(new ArrayList<>());

  private void emit(boolean resources, AuditLine line) {
    AuditStream stream = new AuditStream(written -> writes.add(new String(written, UTF_8)), resources);
    stream.tell(line);
    assertThat(stream.await(TIMEOUT)).isTrue();
    stream.close();
  }

  @Test
  void requestIsLoggedAsOneJsonLineInGoSpikeFormat() {
    emit(true, READ);

    assertThat(writes).containsExactly("{\"time\":\"2026-11-22T01:02:03.5015Z\",\"audit\":{\"Component\":\"nexus-2\","
        + "\"TrailID\":\"r-1\",\"Timestamp\":\"2026-11-22T01:02:03.5Z\",\"UserID\":\"spiffe://spike.ist/app\","
        + "\"Action\":\"secret get\",\"Path\":\"/v1/store/secrets?action=get\",\"Resource\":\"tenants/acme/db/creds\","
        + "\"SessionID\":\"\",\"State\":\"audit-success\",\"Err\":\"\",\"Duration\":1500000,"
        + "\"Address\":\"10.0.0.7\",\"Status\":200,\"Rule\":\"policy db\",\"Position\":\"1.42\",\"Tenant\":\"acme\"}}\n");
  }

  @Test
  void resourceWithNewlineIsEscaped() {
    emit(true, DENIED);

    assertThat(writes.getFirst().strip())
        .contains("\"Resource\":\"a\\n\\u003cb\\u003e\"", "\"State\":\"audit-errored\"",
            "\"Err\":\"access_unauthorized: no policy\"")
        .doesNotContain("\n");
  }

  @Test
  void secretPathCanBeOmittedFromAuditLine() {
    emit(false, READ);

    assertThat(writes.getFirst()).contains("\"Resource\":\"\"", "\"TrailID\":\"r-1\"").doesNotContain("creds");
    assertThat(READ).hasToString("AuditLine[r-1, secret get, 200]");
  }

  @Test
  void blockedOutputDropsAuditLinesAndReportsDropCount() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch read = new CountDownLatch(1);
    AuditStream stream = new AuditStream(written -> {
      started.countDown();
      await(read);
      writes.add(new String(written, UTF_8));
    }, true, 2000);
    // All writes use one thread, so a blocking write would hang the test.
    stream.tell(DENIED);
    started.await();
    for (int i = 1; i < 1000; i++) {
      stream.tell(DENIED);
    }
    long dropped = stream.dropped();
    read.countDown();
    assertThat(stream.await(TIMEOUT)).isTrue();
    stream.tell(READ);
    assertThat(stream.await(TIMEOUT)).isTrue();

    List<String> lines = String.join("", writes).lines().toList();
    assertThat(dropped).isBetween(900L, 999L).isEqualTo(stream.dropped());
    assertThat(lines).hasSize(1000 - (int) dropped + 2);
    assertThat(lines.get(lines.size() - 2)).contains("\"Component\":\"nexus-2\"", "\"Action\":\"gap\"",
        "\"State\":\"audit-errored\"", "\"Dropped\":" + dropped + "}}");
    assertThat(lines.getLast()).contains("r-1");
  }

  @Test
  void failedWriteIsCountedAndNextLineStartsCleanly() {
    AuditStream stream = new AuditStream(written -> {
      writes.add(new String(written, UTF_8));
      if (writes.size() <= 2) {
        throw new IOException("no space left");
      }
    }, true);
    for (int i = 0; i < 4; i++) {
      stream.tell(READ);
      assertThat(stream.await(TIMEOUT)).isTrue();
    }

    assertThat(stream.dropped()).isEqualTo(2);
    assertThat(writes).satisfiesExactly(one -> assertThat(one).startsWith("{"),
        two -> assertThat(two).startsWith("\n{").contains("\"Dropped\":1}}\n{"),
        three -> assertThat(three).startsWith("\n{").contains("\"Dropped\":2}}\n{"),
        four -> assertThat(four).startsWith("{").contains("r-1"));
  }

  @Test
  void stalledStderrDropsLogMessagesInsteadOfBlocking() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch read = new CountDownLatch(1);
    StandardError error = new StandardError(written -> {
      if (!writes.isEmpty()) {
        started.countDown();
        await(read);
      }
      writes.add(new String(written, UTF_8));
    }, 100);
    PrintStream out = new PrintStream(error, true, UTF_8);
    out.println("first");
    assertThat(error.await(TIMEOUT)).isTrue();
    assertThat(writes).containsExactly("first\n");
    out.println("message 0");
    started.await();
    for (int i = 1; i < 1000; i++) {
      out.println("message " + i);
    }
    read.countDown();
    while (writes.size() < 3) {
      Thread.onSpinWait();
    }

    assertThat(writes.getLast()).startsWith("message 1\n")
        .containsPattern("\n\\(9[0-9][0-9] log messages were dropped");
  }

  /** A writer that waited a moment for each line would run into the timeout. */
  @Test
  @Timeout(20)
  void slowStderrNeverDelaysLogging() throws Exception {
    SynchronousQueue<byte[]> reader = new SynchronousQueue<>();
    for (int i = 0; i < 100; i++) {
      PrintStream out = new PrintStream(new StandardError(written -> {
        try {
          reader.put(written);
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
      }, 100), true, UTF_8);
      out.print("message\n");
      assertThat(reader.take()).asString(UTF_8).isEqualTo("message\n");
    }
  }

  private static void await(CountDownLatch latch) throws IOException {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }
}
