package io.spike.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.bench.alone.WorkDirectory;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Parser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("nightly")
class MicroCommandIT {

  private static final Pattern ROW = Pattern.compile("^(\\w+)Benchmark\\.\\w+.* (\\d+\\.\\d+) [nu]s .* \\d+ B$",
      Pattern.MULTILINE);

  @TempDir
  private Path directory = Path.of("");

  /** A concurrent benchmark may hold the lock, and timings do not matter here. */
  @BeforeAll
  static void ignoreJmhLock() {
    System.setProperty("jmh.ignoreLock", "true");
  }

  @Test
  void runsEveryMicrobenchmarkClass() throws Exception {
    StringWriter out = new StringWriter();
    Path json = directory.resolve("figures.json");
    MicroCommand micro = command("(append|includes|workload|decodeEntry|encrypt|parsePut|cold|evolve|put)$", "--quick",
        "--forks=0", "--json=" + json);
    micro.redirectOutput(new PrintWriter(out), new PrintWriter(new StringWriter()));
    assertThat(micro.call()).isZero();
    List<MatchResult> rows = ROW.matcher(out.toString()).results().toList();
    assertThat(rows).extracting(row -> row.group(1)).containsExactlyInAnyOrder("Authorizer", "Codec", "Envelope",
        "Json",
        "Merkle", "Policy", "Policy", "Proof", "Put", "Route", "Secret");
    assertThat(rows).allSatisfy(row -> assertThat(Double.parseDouble(row.group(2))).isPositive());
    assertThat(Files.readString(json)).contains("\"primaryMetric\"", "io.spike.bench.micro.PutBenchmark.put",
        "\"gc.alloc.rate.norm\"");
  }

  @ParameterizedTest
  @CsvSource({"Nonesuch, no benchmark name matches 'Nonesuch'",
      "(, '''('' is not a valid regular expression: Unclosed group'",
      "--forks=-1, '--forks must be 0 or more, not -1'"})
  void rejectsInvalidArguments(String argument, String message) throws CommandException {
    MicroCommand micro = command(argument);
    assertThatThrownBy(micro::call)
        .isInstanceOf(IllegalArgumentException.class).hasMessage(message);
  }

  private MicroCommand command(String... arguments) throws CommandException {
    MicroCommand micro = new MicroCommand(new WorkDirectory() {
      @Override
      public Path create() {
        return directory;
      }

      @Override
      public void delete(Path used) {}
    });
    micro.readFlags(Parser.parse(micro.command(), arguments));
    return micro;
  }
}
