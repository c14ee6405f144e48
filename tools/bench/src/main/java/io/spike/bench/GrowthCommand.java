package io.spike.bench;

import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
import io.spike.bench.growth.AcceleratedRun;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** {@code bench.sh growth}: the disk space that polling takes with log compaction, and whether it levels off. */
final class GrowthCommand extends BenchSubcommand {

  private final WorkDirectory workDirectory;
  private long sizeLimit;
  private int periods;
  private boolean isPolling;

  GrowthCommand(WorkDirectory workDirectory) {
    this.workDirectory = workDirectory;
  }

  @Override
  public Command command() {
    return Command.named("growth", "", "Measure how the audit log grows under 30 reads a second over 20 tenants.",
        "Takes one store through several retention periods with an accelerated clock, with a size limit and with",
        "retention by age.")
        .with(Flag.value("MIB", "size limit; the reads that fill it are one period", "--size-limit").withDefault(4))
        .with(Flag.value("N", "number of retention periods", "--periods").withDefault(10))
        .with(Flag.toggle("only measure a repeated read, with readers that poll once a minute", "--polling"));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    sizeLimit = (long) requirePositiveFlag(given, "--size-limit") << 20;
    isPolling = given.has("--polling");
    periods = given.number("--periods");
    if (periods <= AcceleratedRun.PERIODS_BEFORE_PLATEAU)
      throw CommandException.usage("--periods must be more than " + AcceleratedRun.PERIODS_BEFORE_PLATEAU + ".");
  }

  @Override
  public int call() throws Exception {
    AcceleratedRun run = new AcceleratedRun(workDirectory, sizeLimit, periods, out(), this::printProgress);
    if (isPolling)
      run.runPolling();
    else
      run.run();
    return Bench.OK;
  }
}
