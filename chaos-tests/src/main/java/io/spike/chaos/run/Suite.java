package io.spike.chaos.run;

import io.spike.chaos.cluster.Backend;
import io.spike.chaos.cluster.Shell;
import io.spike.chaos.report.Totals;
import io.spike.chaos.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Executes the fault tests that the command line asks for, and prints one line for each. */
final class Suite {

  private final Options options;
  private final Artifacts artifacts;
  private final Backend backend;
  private Totals totals = Totals.ZERO;
  private int passedRuns;
  private int failedRuns;

  Suite(Options options, Artifacts artifacts, Backend backend) {
    this.options = options;
    this.artifacts = artifacts;
    this.backend = backend;
  }

  /** Returns whether all runs passed. */
  boolean execute() throws IOException, InterruptedException {
    for (Defect defect : options.defects()) {
      runBroken(defect);
    }
    List<Scenario> scenarios = options.scenarios();
    for (int i = 0; options.needsAnotherRun(i, failedRuns, totals.timeUnderLoad()); i++) {
      run(scenarios.get(i % scenarios.size()), options.seed() + i / scenarios.size());
    }
    System.out.println("total on " + options.backend() + ": " + totals);
    System.out.println(passedRuns + " passed, " + failedRuns + " failed");
    return failedRuns == 0;
  }

  private void run(Scenario scenario, long seed) throws IOException, InterruptedException {
    Path directory = createRunDirectory(scenario + "-" + options.backend() + "-" + seed);
    boolean usesReleasedBuild = options.testRelease() || scenario == Scenario.UPGRADE;
    Verdict verdict = new Run(artifacts, scenario, seed, options, directory).execute(backend,
        usesReleasedBuild ? artifacts.releasedLauncher() : artifacts.launcher());
    report(verdict, verdict.failedCheckers().isEmpty(), scenario.toString(),
        "--backend %s --scenario %s --seed %d".formatted(options.backend(), scenario, seed)
            + (options.testRelease() ? " --release" : ""),
        directory);
  }

  private void runBroken(Defect defect) throws IOException, InterruptedException {
    Path directory = createRunDirectory(defect + "-" + options.seed());
    Path build = Path.of("/run/broken");
    Verdict verdict = new Run(artifacts, defect.scenario(), options.seed(), options, directory).execute(backend,
        BrokenBuild.create(artifacts.root(), defect, build));
    Shell.run("rm", "-r", build);
    boolean caught = defect.isCaughtBy(verdict);
    report(verdict, caught,
        defect + (caught ? " was caught by " + verdict.failedCheckers() : " was not caught by " + defect.checker()),
        "--broken %s --seed %d".formatted(defect, options.seed()), directory);
  }

  private void report(Verdict verdict, boolean ok, String title, String arguments, Path directory) throws IOException {
    String text = "scripts/chaos.sh %s --rounds %d --rate %d\n%s".formatted(arguments, options.rounds(), options.rate(),
        verdict.text());
    Files.writeString(directory.resolve("verdict.txt"), text);
    totals = totals.plus(verdict.totals());
    if (ok) {
      passedRuns++;
      System.out.println("ok   " + title + ": " + verdict.summary());
    } else {
      failedRuns++;
      System.out.print("FAIL " + title + "; see " + directory + "\n" + text.indent(5));
    }
  }

  /** Repeating a seed keeps the evidence of the earlier run. */
  private Path createRunDirectory(String name) throws IOException {
    Path directory = options.output().resolve(name);
    for (int repetition = 2; Files.exists(directory); repetition++) {
      directory = options.output().resolve(name + "." + repetition);
    }
    System.out.println("run  " + directory.getFileName());
    return Files.createDirectories(directory);
  }
}
