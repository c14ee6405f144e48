package io.spike.raft.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.audit.AuditLine;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.StandardError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The end of a process whose output is buffered. */
@Tag("slow")
@Timeout(120)
class HaltTest {

  static final class Server {

    private Server() {}

    static void main(String[] arguments) {
      StandardError.install();
      AuditStream audit = AuditStream.toStandardOutput(true);
      AuditLine line = new AuditLine("nexus", "last-request", Instant.EPOCH, Duration.ZERO, "", "", "", "", "", "", 200,
          "", "", "");
      Logger log = LoggerFactory.getLogger(Server.class);
      do {
        audit.tell(line);
        log.error("last message");
      } while (arguments[0].equals("flood") && (audit.dropped() == 0 || StandardError.dropped() == 0));
      Thread.currentThread().interrupt();
      if (arguments[1].equals("halt")) {
        Halt.PROCESS.exit("the disk failed", new IOException());
      }
      System.exit(Halt.EXIT_CODE);
    }
  }

  private static Process start(String volume, String end) throws IOException {
    return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Server.class.getName(), volume, end)
        .start();
  }

  @ParameterizedTest
  @CsvSource({"halt, the disk failed", "exit, last message"})
  void lastLinesAreWritten(String end, String message) throws Exception {
    Process server = start("one", end);
    assertThat(server.getInputStream()).asString(UTF_8).contains("last-request");
    assertThat(server.getErrorStream()).asString(UTF_8).contains(message);
  }

  @Test
  void unreadOutputIsDroppedAndDoesNotBlockHalt() throws Exception {
    Process server = start("flood", "halt");
    try {
      assertThat(server.waitFor()).isEqualTo(Halt.EXIT_CODE);
    } finally {
      server.destroyForcibly();
    }
  }
}
