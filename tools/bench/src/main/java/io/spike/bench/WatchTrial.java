package io.spike.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One watching process, whose secrets each change once. Trials that run side by side use the same moments. */
final class WatchTrial {

  private static final int SECRETS = 15;
  private static final long SEED = 1;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final double BYTES_PER_MIB = 1 << 20;
  private static final List<SecretFile> FILES = IntStream.range(0, SECRETS)
      .mapToObj(number -> new SecretFile("watched-" + number, 1)).toList();

  private final DeliveryProgram program;
  private final BackgroundProcess process;
  private final List<Double> delayMillis = new CopyOnWriteArrayList<>();
  private final List<Double> residentMebibytes = new CopyOnWriteArrayList<>();
  private final List<Double> anonymousMebibytes = new CopyOnWriteArrayList<>();

  private WatchTrial(DeliveryProgram program) throws BenchException, IOException {
    this.program = program;
    for (SecretFile file : FILES) {
      file.store(program.store(), "old");
    }
    this.process = new BackgroundProcess(program.name(), program.command(FILES, /* watch= */ true),
        program.directory().resolve("watch.log"));
  }

  /**
   * Runs a trial of each program.
   *
   * @param interval of Vault Agent, which must be last, so that its interval and the changes start together
   */
  static List<WatchTrial> run(List<DeliveryProgram> programs, Duration interval)
      throws BenchException, IOException, InterruptedException {
    List<WatchTrial> trials = new ArrayList<>();
    try {
      for (DeliveryProgram program : programs) {
        trials.add(new WatchTrial(program));
        trials.getLast().awaitFirstContent();
      }
      Tasks.runConcurrently(changes(trials, interval));
      return trials;
    } finally {
      trials.forEach(trial -> trial.process.close());
    }
  }

  private static List<Callable<String>> changes(List<WatchTrial> trials, Duration interval) {
    // The agent reads again after 85 to 95% of its interval. A later change could wait for a second interval.
    long slotNanos = interval.toNanos() * 5 / 6 / SECRETS;
    Random random = new Random(SEED);
    long begin = System.nanoTime();
    List<Callable<String>> changes = new ArrayList<>();
    for (int slot = 0; slot < SECRETS; slot++) {
      SecretFile file = FILES.get(slot);
      long moment = begin + slot * slotNanos + random.nextLong(slotNanos);
      for (WatchTrial trial : trials) {
        changes.add(() -> {
          TimeUnit.NANOSECONDS.sleep(moment - System.nanoTime());
          trial.change(file, interval.plus(START_TIMEOUT));
          return "";
        });
      }
    }
    return changes;
  }

  private void awaitFirstContent() throws BenchException, IOException, InterruptedException {
    for (SecretFile file : FILES) {
      process.awaitContent(file.in(program.directory()), file.content("old"), START_TIMEOUT);
    }
  }

  private void change(SecretFile file, Duration timeout) throws BenchException, IOException, InterruptedException {
    residentMebibytes.add(ResourceUsage.residentBytes(process.handle()) / BYTES_PER_MIB);
    anonymousMebibytes.add(ResourceUsage.anonymousBytes(process.handle()) / BYTES_PER_MIB);
    file.store(program.store(), "new");
    long acknowledged = System.nanoTime();
    long seen = process.awaitContent(file.in(program.directory()), file.content("new"), timeout);
    delayMillis.add((seen - acknowledged) / 1e6);
  }

  /** From the acknowledged write to the new content in the file. */
  Measurement delayMillis() {
    return Measurement.medianOf(delayMillis);
  }

  Measurement residentMebibytes() {
    return Measurement.medianOf(residentMebibytes);
  }

  Measurement anonymousMebibytes() {
    return Measurement.medianOf(anonymousMebibytes);
  }
}
