package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh cli}: how long a user waits for one secret, with SPIKE's CLI and with Vault's. */
final class CliCommand extends ReportingCommand {

  private static final String SECRET = "bench/cli";
  /** These load the node's classes, and both programs from disk. */
  private static final int WARM_UP_RUNS = 3;

  private @Nullable Path vault;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("cli", "", "Compare one 'spike secret get' with one 'vault kv get'.",
        "Times each command from its start to its exit. They alternate, and read from the same temporary SPIKE node.")
        .with(Flag.value("N", "number of runs of each command", "--times").withDefault(31))
        .with(VaultProgram.flag())
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    repetitions = requirePositiveFlag(given, "--times");
    vault = VaultProgram.find(given);
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    printProgress(VaultProgram.describe(vault));
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(), 1, List.of())) {
      Report report = measure(cluster);
      Measurement own = printTime(report.series().getFirst());
      for (Series baseline : report.baselines()) {
        Measurement other = printTime(baseline);
        out().println("ratio: " + own.dividedBy(other).formatWithRange());
      }
      return finish(report);
    }
  }

  private Report measure(Cluster cluster) throws BenchException, IOException, InterruptedException {
    TimedCommand.run(cluster, "secret", "put", SECRET, "user=app");
    ProcessBuilder vaultGet = vault == null ? null : vaultGet(vault, cluster);
    List<Round> own = new ArrayList<>();
    List<Round> other = new ArrayList<>();
    for (int i = 0; i < WARM_UP_RUNS + repetitions; i++) {
      own.add(Round.ofSingleOperation(TimedCommand.run(cluster, "secret", "get", SECRET)));
      if (vaultGet != null)
        other.add(Round.ofSingleOperation(TimedCommand.run(vaultGet, "'vault kv get'")));
    }
    return new Report("cli", cluster.description(), 0, List.of(afterWarmUp("get", "spike secret get", own)),
        other.isEmpty() ? List.of() : List.of(afterWarmUp("vault", "vault kv get", other)));
  }

  private static ProcessBuilder vaultGet(Path program, Cluster cluster) throws BenchException, IOException {
    DevFile dev = cluster.devFile().orElseThrow();
    ProcessBuilder builder = new ProcessBuilder(program.toString(), "kv", "get", "secret/" + SECRET);
    VaultProgram.isolateEnvironment(builder.environment());
    builder.environment().putAll(Map.of("VAULT_ADDR", dev.vault(), "VAULT_CACERT", dev.bundle().toString(),
        "VAULT_TOKEN", SpikeKvCluster.token(Bench.launcher(), dev), "HOME", cluster.directory().toString()));
    return builder;
  }

  private static Series afterWarmUp(String key, String title, List<Round> runs) {
    return new Series(key, title, runs.subList(WARM_UP_RUNS, runs.size()));
  }

  private Measurement printTime(Series series) {
    Measurement millis = Measurement.of(series, round -> round.latencyMillis(100));
    out().println(series.title() + ": median " + millis.formatWithRange() + " ms");
    return millis;
  }
}
