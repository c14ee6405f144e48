package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A command that produces one {@link Report}, which {@code --json} also writes to a file. */
abstract class ReportingCommand extends BenchSubcommand {

  private @Nullable Path json;

  static Flag jsonFlag() {
    return Flag.value("FILE", "also write the results to a JSON file", "--json");
  }

  final void readJsonFlag(ParsedArguments given) throws CommandException {
    json = outputFile(given, "--json");
  }

  /** Prints the errors, which end the results, and flushes the output. */
  final void printErrors(Report measured) {
    measured.errors().forEach((text, count) -> out().printf("error, %d times: %s%n", count, text));
    out().flush();
  }

  /** Writes the JSON file if one was requested, and returns the exit code. */
  final int finish(Report measured) throws BenchException {
    if (json != null)
      ReportJson.write(measured, Instant.now(), json);
    return measured.errors().isEmpty() ? Bench.OK : Bench.FAILED;
  }

  static double medianMillis(Series singleOperations) {
    return Measurement.of(singleOperations, round -> round.latencyMillis(100)).value();
  }
}
