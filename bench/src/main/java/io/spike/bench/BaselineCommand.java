package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code spike bench baseline}: measures the disk and plain Ratis, which SPIKE is compared with, without a cluster. */
final class BaselineCommand extends BenchSubcommand {

  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private int valueBytes;
  private int seconds;

  @Override
  public Command command() {
    return Command.named("baseline", "", "Measure the disk and Ratis on their own, without a cluster.")
        .with(Flag.value("N", "size of a proposal in bytes", "--value-bytes").withDefault(256))
        .with(Flag.value("N", "duration of each measurement in seconds", "--seconds").withDefault(5));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    valueBytes = given.number("--value-bytes");
    seconds = given.number("--seconds");
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    if (seconds <= 0)
      throw CommandException.usage("--seconds must be positive.");
    Path directory = Bench.workDirectory();
    List<Series> baselines = new ArrayList<>(List.of(ScenarioCommand.measureDisk(directory, seconds)));
    for (RatisBaselineMode mode : RatisBaselineMode.values()) {
      SystemUnderTest subject = RatisBaseline.of(mode, directory, valueBytes);
      Round warmUpRound = WarmUp.run(subject, BaselineOptions.WRITERS, WARM_UP, WarmUp.DEFAULT_MAX_PERIODS,
          this::printProgress);
      baselines
          .add(AlternatingRunner
              .run(List.of(subject), BaselineOptions.WRITERS, Duration.ZERO, Duration.ofSeconds(seconds), 1,
                  0, this::printProgress)
              .getFirst().withErrorsOf(warmUpRound));
    }
    Report report = new Report("baseline", "none", valueBytes, 0, List.of(), baselines);
    out().print(report.table());
    out().flush();
    return report.errors().isEmpty() ? Bench.OK : Bench.FAILED;
  }
}
