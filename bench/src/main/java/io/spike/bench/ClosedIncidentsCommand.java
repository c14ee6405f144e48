package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code spike bench closed-incidents}: what closed incidents add to the time of the rotation debt. */
final class ClosedIncidentsCommand extends ReportingCommand {
  private static final int MAX_INCIDENTS = 2000;
  /** Otherwise a report waits for its turn to flush the journals, which would hide a difference. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  private int secrets;
  private int incidents;
  private int repetitions;
  private int generation;

  @Override
  public Command command() {
    return Command.named("closed-incidents", "", "Compare the rotation debt with and without closed incidents.",
        "Starts two temporary nodes with the same secrets, reads and blocked people, and alternates between them. Each",
        "person has read eight secrets, which were then replaced. One node has a closed incident for each person.")
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(2000))
        .with(Flag.value("N", "number of people and incidents", "--incidents").withDefault(200))
        .with(Flag.value("N", "number of runs of each form, and of warm-up runs", "--times").withDefault(9))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = given.number("--secrets");
    incidents = given.number("--incidents");
    repetitions = given.number("--times");
    readJsonFlag(given);
    if (secrets < Leavers.READS_PER_PERSON)
      throw CommandException.usage("--secrets must be at least " + Leavers.READS_PER_PERSON + ".");
    if (incidents <= 0 || incidents > MAX_INCIDENTS)
      throw CommandException.usage("--incidents must be between 1 and " + MAX_INCIDENTS + ".");
    if (repetitions <= 0)
      throw CommandException.usage("--times must be positive.");
  }

  @Override
  public int call() throws Exception {
    List<Series> results = new ArrayList<>();
    List<Series> baselines = new ArrayList<>();
    Report measured;
    try (Cluster one = start();
        Cluster other = start();
        Leavers with = new Leavers(one, secrets, incidents);
        Leavers without = new Leavers(other, secrets, incidents)) {
      for (Leavers data : List.of(with, without)) {
        printProgress("writing and reading " + secrets + " secrets");
        data.write();
        for (int run = 0; run < repetitions; run++) {
          data.listDebt();
        }
      }
      printProgress("closing " + incidents + " incidents");
      with.closeIncidents();
      for (Form form : List.of(new Form("first", "first run", 1, false),
          new Form("repeated", "repeated", repetitions, false),
          new Form("after-writes", "after unrelated writes", repetitions, true))) {
        List<Round> closed = new ArrayList<>();
        List<Round> none = new ArrayList<>();
        for (int run = 0; run < form.runs; run++) {
          closed.add(measure(with, form));
          none.add(measure(without, form));
        }
        results.add(new Series(form.key, form.title, closed));
        baselines.add(new Series(form.key + "-none", form.title + ", no incidents", none));
        double millis = medianMillis(results.getLast());
        double baseline = medianMillis(baselines.getLast());
        out().printf(Locale.ROOT,
            "rotation-debt, %s: median %.0f ms with %d closed incidents, %.0f ms with none, ratio %.2f%n",
            form.title, millis, incidents, baseline, millis / baseline);
      }
      with.copyExposed();
      if (with.listDebt().isEmpty())
        throw new BenchException("a new copy of an exposed value reopened no incident, so the times are invalid");
      measured = new Report("rotation-debt, " + incidents + " closed incidents", one.description(), 0, 0, results,
          baselines);
    }
    return finish(measured);
  }

  private record Form(String key, String title, int runs, boolean writesFirst) {}

  private Cluster start() throws BenchException, InterruptedException {
    printProgress("starting a node");
    return TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(), 1, List.of());
  }

  private Round measure(Leavers data, Form form) throws BenchException, InterruptedException {
    if (form.writesFirst)
      data.writeUnrelated(++generation);
    Thread.sleep(PAUSE);
    long begin = System.nanoTime();
    if (!data.listDebt().isEmpty())
      throw new BenchException("an incident has reopened, so the times are invalid");
    return Round.ofSingleOperation(Duration.ofNanos(System.nanoTime() - begin));
  }
}
