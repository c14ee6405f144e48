package io.spike.bench.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.bench.alone.WorkDirectory;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Parser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("nightly")
class ReplayCommandIT {

  @TempDir
  private Path directory = Path.of("");

  @Test
  void replayBenchmarkMeasuresEveryPhaseAndCleansUp() throws Exception {
    StringWriter out = new StringWriter();
    ReplayCommand replay = command("--secrets=300", "--value-bytes=64", "--heap=128");
    replay.redirectOutput(new PrintWriter(out), new PrintWriter(new StringWriter()));
    assertThat(replay.call()).isZero();
    assertThat(out.toString()).contains("300 secrets of 64 bytes in 16 tenants, 354 entries")
        .contains("Raft log replay (decide", "event log replay (evolve", "snapshot", "unseal", "resident",
            "bytes in the store")
        .doesNotContain(" 0 entries/s", "NaN", " 0 bytes", "0.00 GiB");
    try (Stream<Path> left = Files.list(directory)) {
      assertThat(left).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"--secrets=0, '--secrets must be 1 to 50000000, not 0'",
      "--value-bytes=7, '--value-bytes must be 8 to 1048576, not 7'"})
  void rejectsSizeOutOfRange(String argument, String message) throws CommandException {
    ReplayCommand replay = command(argument);
    assertThatThrownBy(replay::call).hasMessage(message);
  }

  private ReplayCommand command(String... arguments) throws CommandException {
    ReplayCommand replay = new ReplayCommand(new WorkDirectory() {
      @Override
      public Path create() throws IOException {
        return Files.createDirectory(directory.resolve("replay"));
      }

      @Override
      public void delete(Path used) throws IOException {
        try (Stream<Path> files = Files.walk(used)) {
          for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    });
    replay.readFlags(Parser.parse(replay.command(), arguments));
    return replay;
  }
}
