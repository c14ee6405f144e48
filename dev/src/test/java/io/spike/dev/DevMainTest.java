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
      --port 80      | --port 80 is not from 1024 to 64000.
      --nodes 0      | --nodes 0 is not from 1 to 9.
      --keepers x    | --keepers is 'x', not a whole number.
      --svid-ttl=1   | --svid-ttl 1 is less than 2 seconds.
      --trust-root=/ | --trust-root has the element '/', which names nothing.
      --trust-root a.b,c.d | --trust-root takes one trust root.
      --heap 1       | --heap 1 is less than 64 MiB.
      --set A        | --set takes NAME=VALUE.
      --bogus        | unknown flag '--bogus' for 'spike dev'; 'spike dev --help' lists what there is.
      ps --bogus     | unknown flag '--bogus' for 'spike dev ps'; 'spike dev ps --help' lists what there is.
      ps -f xml      | invalid format 'xml'
      stop           | 'spike dev stop' takes NAME, not 0 arguments.
      """)
  void aMistakeIsNamedInOneSentence(String line, String sentence) {
    assertThat(run(line.split(" "))).isEqualTo(1);
    assertThat(err.toString()).startsWith("Error: ").containsIgnoringCase(sentence).hasLineCount(1);
  }

  @Test
  void theDirectoryStandsBeforeTheCommandOrBehindIt(@TempDir Path directory) {
    assertThat(run("--data", directory.toString(), "stop", "nexus-1")).isEqualTo(2);
    assertThat(run("stop", "nexus-1", "--data=" + directory)).isEqualTo(2);
    assertThat(err.toString().lines()).hasSize(2)
        .allMatch(line -> line.startsWith("Error: no development cluster runs on " + directory));
  }

  @Test
  void helpNamesCommandsFlagsAndDefaults() {
    assertThat(run("-h")).isZero();
    assertThat(out.toString()).contains("Usage: spike dev <command> [flags]", "Kills one process", "--svid-ttl SECONDS",
        "(default: 3600)");
  }
}
