package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DevMainTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    return DevMain.run(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      --port 80      | --port must be between 1024 and 64000, not 80.
      --nodes 0      | --nodes must be between 1 and 9, not 0.
      --keepers x    | --keepers must be a whole number, not 'x'.
      --svid-ttl=1   | --svid-ttl must be at least 2 seconds, not 1.
      --trust-root=/ | --trust-root contains '/', which has no trust domain or path.
      --trust-root a.b,c.d | --trust-root takes exactly one trust root.
      --heap 1       | --heap must be at least 64 MiB, not 1.
      --set A        | --set takes NAME=VALUE.
      --bogus        | unknown flag '--bogus' for 'spike dev'; run 'spike dev --help' for usage.
      ps --bogus     | unknown flag '--bogus' for 'spike dev ps'; run 'spike dev ps --help' for usage.
      ps -f xml      | invalid format 'xml'
      stop           | 'spike dev stop' expects NAME, but got 0 arguments.
      """)
  void invalidArgumentsGiveOneLineError(String line, String message) {
    assertThat(run(line.split(" "))).isEqualTo(1);
    assertThat(err.toString()).startsWith("Error: ").containsIgnoringCase(message).hasLineCount(1);
  }

  @Test
  void dataFlagWorksBeforeAndAfterSubcommand(@TempDir Path directory) {
    assertThat(run("--data-dir", directory.toString(), "stop", "nexus-1")).isEqualTo(2);
    assertThat(run("stop", "nexus-1", "--data-dir=" + directory)).isEqualTo(2);
    assertThat(err.toString().lines()).hasSize(2)
        .allMatch(line -> line.startsWith("Error: no development cluster is running in " + directory));
  }

  @Test
  void helpListsCommandsFlagsAndDefaults() {
    assertThat(run("-h")).isZero();
    assertThat(out.toString()).contains("Usage: spike dev <command> [flags]", "Kill a process", "--svid-ttl SECONDS",
        "(default: 3600)");
  }
}
