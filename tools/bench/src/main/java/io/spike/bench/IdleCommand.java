package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh idle}: what the smallest installation costs while nobody uses it. */
final class IdleCommand extends BenchSubcommand {

  private static final double BYTES_PER_MIB = 1 << 20;

  private record Usage(double millicores, double mebibytes) {}

  private @Nullable Path vault;
  private Duration delay = Duration.ZERO;
  private Duration window = Duration.ZERO;

  @Override
  public Command command() {
    return Command.named("idle", "", "Compare the CPU and memory of an idle node and its Keeper with one Vault.",
        "Starts temporary servers with 'spike nexus' and 'spike keeper', and measures all processes at the same time.",
        "Memory is the proportional set size (PSS) at the end. Requires root on Linux.")
        .with(Flag.value("N", "seconds to wait after the servers have started", "--wait").withDefault(60))
        .with(Flag.value("N", "seconds over which to measure CPU time", "--seconds").withDefault(60))
        .with(VaultProgram.flag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    delay = Duration.ofSeconds(requirePositiveFlag(given, "--wait"));
    window = Duration.ofSeconds(requirePositiveFlag(given, "--seconds"));
    vault = VaultProgram.find(given);
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    printProgress(VaultProgram.describe(vault));
    try (SingleNodeInstallation spike = new SingleNodeInstallation(Bench.launcher(), Bench.workDirectory());
        VaultKvCluster other = vault == null
            ? null
            : new VaultKvCluster(vault, Files.createDirectory(spike.directory().resolve("vault")), 1, 1)) {
      if (other != null)
        other.start();
      List<ProcessHandle> servers = new ArrayList<>(spike.start());
      if (other != null)
        other.processes().forEach(servers::add);
      // Without access to the figures, fail before the wait.
      ResourceUsage.proportionalBytes(servers.getFirst());
      printProgress("waiting for " + delay.toSeconds() + " s, then measuring for " + window.toSeconds() + " s");
      Thread.sleep(delay);
      List<Usage> usages = measure(servers);
      printRow("CPU in millicores", usages, Usage::millicores);
      printRow("memory (PSS) in MiB", usages, Usage::mebibytes);
      return Bench.OK;
    }
  }

  private List<Usage> measure(List<ProcessHandle> servers) throws BenchException, InterruptedException {
    long begin = System.nanoTime();
    List<Duration> before = servers.stream().map(ResourceUsage::cpuTime).toList();
    Thread.sleep(window);
    List<Duration> after = servers.stream().map(ResourceUsage::cpuTime).toList();
    long elapsed = System.nanoTime() - begin;
    List<Usage> usages = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      usages.add(new Usage(1000.0 * after.get(i).minus(before.get(i)).toNanos() / elapsed,
          ResourceUsage.proportionalBytes(servers.get(i)) / BYTES_PER_MIB));
    }
    return usages;
  }

  /** @param usages of the node, the Keeper and, if it runs, Vault */
  private void printRow(String title, List<Usage> usages, ToDoubleFunction<Usage> figure) {
    double node = figure.applyAsDouble(usages.get(0));
    double keeper = figure.applyAsDouble(usages.get(1));
    out().printf(Locale.ROOT, "%s: SPIKE %.1f (node %.1f, Keeper %.1f)", title, node + keeper, node, keeper);
    if (vault != null) {
      double other = figure.applyAsDouble(usages.getLast());
      out().printf(Locale.ROOT, ", Vault %.1f, ratio %s", other,
          other > 0 ? String.format(Locale.ROOT, "%.2f", (node + keeper) / other) : "unknown; raise --seconds");
    }
    out().println();
  }
}
