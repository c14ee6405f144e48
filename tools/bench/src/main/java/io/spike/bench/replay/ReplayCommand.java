package io.spike.bench.replay;

import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * {@code bench.sh replay}: a node's recovery without a network: Raft log replay, event log replay, snapshot and
 * unseal. Each phase runs in its own process on the local disk.
 */
public final class ReplayCommand extends BenchSubcommand {

  private static final int MAX_SECRETS = 50_000_000;
  private static final double GIB = 1 << 30;

  private final WorkDirectory workDirectory;
  private int secrets;
  private int valueBytes;
  private int heap;

  /** Measures in directories of {@code workDirectory}. */
  public ReplayCommand(WorkDirectory workDirectory) {
    this.workDirectory = workDirectory;
  }

  @Override
  public Command command() {
    return Command
        .named("replay", "", "Measure replay, snapshot and unseal of a large store, each in a separate process.")
        .with(Flag.value("N", "number of secrets, with one version each", "--secrets").withDefault(1000000))
        .with(Flag.value("N", "size of a value in bytes", "--value-bytes").withDefault(256))
        .with(Flag.value("MIB", "Java heap size of a node", "--heap").withDefault(512));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = given.number("--secrets");
    valueBytes = given.number("--value-bytes");
    heap = given.number("--heap");
  }

  @Override
  public int call() throws IOException, InterruptedException {
    if (secrets < 1 || secrets > MAX_SECRETS) {
      throw new IllegalArgumentException("--secrets must be 1 to " + MAX_SECRETS + ", not " + secrets);
    }
    if (valueBytes < 8 || valueBytes > 1 << 20) {
      throw new IllegalArgumentException("--value-bytes must be 8 to 1048576, not " + valueBytes);
    }
    Path directory = workDirectory.create();
    Map<String, String> metrics = new HashMap<>();
    try {
      for (String phase : List.of("write", "raft", "entries", "unseal")) {
        err().println("bench: replay, " + phase);
        runPhase(phase, directory, metrics);
      }
    } finally {
      workDirectory.delete(directory);
    }
    PrintWriter out = out();
    report(out, metrics);
    out.flush();
    return 0;
  }

  private void runPhase(String phase, Path directory, Map<String, String> metrics)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String flag : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      // An inherited initial heap size could exceed --heap.
      if (!flag.matches("-Xm[xsn][0-9].*") && !flag.startsWith("-D")) {
        command.add(flag);
      }
    }
    command.addAll(List.of("-Xmx" + heap + "m", "-XX:+DisplayVMOutputToStderr",
        "-cp", System.getProperty("java.class.path"),
        ReplayPhase.class.getName(), phase, directory.toString(), String.valueOf(secrets),
        String.valueOf(valueBytes)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("MALLOC_ARENA_MAX", "2");
    Process process = builder.start();
    try (var lines = process.inputReader(UTF_8)) {
      lines.lines().map(line -> line.split(" ", 2)).filter(line -> line.length == 2)
          .forEach(line -> metrics.put(line[0], line[1]));
    }
    if (process.waitFor() != 0) {
      throw new IOException("phase '" + phase + "' failed");
    }
  }

  private void report(PrintWriter out, Map<String, String> metrics) {
    long entries = number(metrics, "entries");
    print(out, "%d secrets of %d bytes in 16 tenants, %d entries, heap %d MiB%n%n", secrets, valueBytes, entries, heap);
    print(out, "%-52s %s%n", "Raft log replay (decide, 32 proposals per entry)",
        rate(number(metrics, "raft-entries"), metrics, "raft"));
    print(out, "%-52s %s%n", "event log replay (evolve, without payloads)", rate(entries, metrics, "entries"));
    print(out, "%-52s %.0f ms, after %.0f ms of background work%n", "snapshot: apply is paused for",
        millis(metrics, "snapshot-nanos"), millis(metrics, "prepare-nanos"));
    print(out, "%-52s %.0f ms%n", "open", millis(metrics, "open-nanos"));
    print(out, "%-52s %.2f s%n", "unseal", ReplayPhase.seconds(number(metrics, "unseal-nanos")));
    print(out, "%-52s %.2f GiB resident, peak %.2f GiB%n", "memory of the unsealed process",
        number(metrics, "rss-bytes") / GIB, number(metrics, "peak-bytes") / GIB);
    print(out, "%-52s %.0f bytes of heap%n", "memory per secret",
        (double) number(metrics, "index-bytes") / secrets);
    print(out, "%-52s %.0f bytes in the store, %.0f in the Raft log%n", "disk space per entry",
        (double) number(metrics, "store-bytes") / entries, (double) number(metrics, "raft-bytes") / entries);
  }

  private static String rate(long entries, Map<String, String> metrics, String phase) {
    return String.format(Locale.ROOT, "%.0f entries/s, %.0f per CPU second",
        entries / ReplayPhase.seconds(number(metrics, phase + "-nanos")),
        entries / ReplayPhase.seconds(number(metrics, phase + "-cpu-nanos")));
  }

  private static double millis(Map<String, String> metrics, String name) {
    return number(metrics, name) / 1e6;
  }

  private static long number(Map<String, String> metrics, String name) {
    return Long.parseLong(metrics.getOrDefault(name, "0"));
  }

  private static void print(PrintWriter out, String format, Object... arguments) {
    out.print(String.format(Locale.ROOT, format, arguments));
  }
}
