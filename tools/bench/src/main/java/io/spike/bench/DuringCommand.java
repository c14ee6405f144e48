package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.command.Confirmation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code bench.sh during}: measures write failures and stalls while a command runs. */
final class DuringCommand extends BenchSubcommand {

  /** Enough to detect a pause of a few milliseconds, with negligible load. */
  private static final int WRITERS = 4;
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_SECONDS = 600;
  private List<String> command = List.of();
  private Duration timeout = Duration.ZERO;
  private boolean isConfirmed;

  @Override
  public Command command() {
    return Confirmation.addTo(Command.named("during", "-- CMD...",
        "Write secrets while CMD runs, and report failures and the longest write stall.",
        "Uses the cluster configured in the environment, or else the development cluster in this directory.\n"
            + "Prompts before it uses the former. Deletes its test secrets afterwards.\n"
            + "Exits with 2 if a write or CMD fails.")
        .with(Flag.value("SECONDS", "timeout for each write, including retries", "--patience")
            .withDefault(10)));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    command = given.arguments(1, Integer.MAX_VALUE);
    isConfirmed = given.has("--yes");
    int seconds = given.number("--patience");
    if (seconds <= 0 || seconds > MAX_SECONDS)
      throw CommandException.usage("--patience must be between 1 and " + MAX_SECONDS + ".");
    timeout = Duration.ofSeconds(seconds);
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    try (Cluster cluster = RunningCluster.find(System.getenv(), Path.of(""))
        .orElseThrow(() -> new BenchException(
            "no running cluster found; set SPIFFE_ENDPOINT_SOCKET, or run 'spike dev' in this directory or a parent"));
        SpikeClient client = SpikeClient.open(cluster.settings().withDeadline(timeout));
        BackgroundWriters writers = new BackgroundWriters(cluster, client, WRITERS, WRITE_INTERVAL)) {
      if (!isConfirmed)
        LoadConfirmation.require(cluster);
      writers.start();
      writers.awaitMoreWrites();
      writers.resetStallMeasurement();
      long before = writers.acknowledgedWrites();
      int status = runUserCommand();
      writers.awaitMoreWrites();
      Duration maxStall = writers.maxWriteStall();
      writers.close();
      List<String> errors = writers.errors();
      out().printf(Locale.ROOT,
          "%d writes by %d clients acknowledged, %d failed; longest write stall: %d ms%n",
          writers.acknowledgedWrites() - before, WRITERS, errors.size(), maxStall.toMillis());
      errors.stream().collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
          .forEach((text, count) -> out().printf(Locale.ROOT, "error, %d times: %s%n", count, text));
      out().flush();
      if (status != 0)
        err().println("bench: '" + command.getFirst() + "' exited with status " + status);
      return status == 0 && errors.isEmpty() ? Bench.OK : Bench.FAILED;
    }
  }

  /** Runs the user's command on our terminal and returns its exit code. */
  private int runUserCommand() throws BenchException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).redirectInput(ProcessBuilder.Redirect.INHERIT)
          .redirectError(ProcessBuilder.Redirect.INHERIT).redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
      return process.waitFor();
    } catch (IOException e) {
      throw new BenchException("'" + command.getFirst() + "' cannot be run: " + e.getMessage(), e);
    }
  }
}
