package io.spike.bench.micro;

import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * {@code spike bench micro}: time and allocation of single operations on one thread. JMH forks a JVM for each
 * benchmark, with this JVM's flags.
 */
public final class MicroCommand extends BenchSubcommand {

  private static final int FAILED = 2;
  private static final int FORKS = 2;
  private static final IterationPlan THOROUGH = new IterationPlan(3, TimeValue.seconds(1), 5, TimeValue.seconds(1));
  private static final IterationPlan QUICK = new IterationPlan(1, TimeValue.milliseconds(100), 1,
      TimeValue.milliseconds(200));

  private final WorkDirectory workDirectory;

  /** The number and duration of warm-up and measurement iterations per JVM. */
  private record IterationPlan(int warmUps, TimeValue warmUp, int measurements, TimeValue measurement) {}

  private String pattern = "";
  private @Nullable Integer forks;
  private boolean quick;
  private @Nullable Path json;

  /** Forked JVMs keep their files in a directory from {@code workDirectory}. */
  public MicroCommand(WorkDirectory workDirectory) {
    this.workDirectory = workDirectory;
  }

  @Override
  public Command command() {
    return Command.named("micro", "[PATTERN]",
        "Run JMH microbenchmarks of a node's internal operations.",
        "PATTERN is a regular expression that selects benchmarks by name, such as 'Policy' or 'Codec.*encode'.")
        .with(Flag.value("N",
            "number of JVM forks per benchmark; 0 runs in this JVM (default: " + FORKS + ", or 1 with --quick)",
            "--forks"))
        .with(Flag.toggle("run each benchmark briefly, as a smoke test; the timings are not reliable", "--quick"))
        .with(Flag.value("FILE", "also write the results to a file in JMH's JSON format", "--json"));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    List<String> patterns = given.arguments(0, 1);
    pattern = patterns.isEmpty() ? "" : patterns.getFirst();
    forks = given.has("--forks") ? given.number("--forks") : null;
    quick = given.has("--quick");
    json = outputFile(given, "--json");
  }

  @Override
  public int call() throws IOException {
    List<String> names = matchingBenchmarks();
    List<RunResult> results = new ArrayList<>();
    Path directory = workDirectory.create();
    Path output = directory.resolve("output");
    PrintWriter err = err();
    try {
      for (String name : names) {
        err.println("bench: micro, " + MicroTable.shortName(name));
        results.addAll(new Runner(options(name, directory, output)).run());
      }
    } catch (RunnerException e) {
      // A forked JVM reports its failure only in this file.
      if (Files.exists(output)) {
        err.print(Files.readString(output));
      }
      err.println("Error: a benchmark failed: " + e.getMessage());
      return FAILED;
    } finally {
      workDirectory.delete(directory);
    }
    PrintWriter out = out();
    out.print(MicroTable.of(results));
    out.flush();
    if (json != null) {
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      ResultFormatFactory.getInstance(ResultFormatType.JSON, new PrintStream(text, true, StandardCharsets.UTF_8))
          .writeOut(results);
      Files.write(json, text.toByteArray());
    }
    return 0;
  }

  private List<String> matchingBenchmarks() {
    if (forks != null && forks < 0) {
      throw new IllegalArgumentException("--forks must be 0 or more, not " + forks);
    }
    try {
      Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException("'" + pattern + "' is not a valid regular expression: " + e.getDescription(),
          e);
    }
    List<String> names = BenchmarkList.defaultList()
        .find(OutputFormatFactory.createFormatInstance(System.err, VerboseMode.SILENT), List.of(pattern), List.of())
        .stream().map(BenchmarkListEntry::getUsername).distinct().toList();
    if (names.isEmpty()) {
      throw new IllegalArgumentException("no benchmark name matches '" + pattern + "'");
    }
    return names;
  }

  private Options options(String name, Path directory, Path output) {
    IterationPlan plan = quick ? QUICK : THOROUGH;
    int jvms = forks != null ? forks : quick ? 1 : FORKS;
    return new OptionsBuilder().include("^" + Pattern.quote(name) + "$")
        .mode(Mode.AverageTime).timeUnit(TimeUnit.NANOSECONDS).addProfiler(GCProfiler.class)
        .forks(jvms).jvmArgsAppend("-Djava.io.tmpdir=" + directory)
        .warmupIterations(plan.warmUps).warmupTime(plan.warmUp)
        .measurementIterations(plan.measurements).measurementTime(plan.measurement)
        .output(output.toString()).shouldFailOnError(true).build();
  }
}
