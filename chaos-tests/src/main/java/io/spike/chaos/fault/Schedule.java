package io.spike.chaos.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The order and timing of the faults in one fault test. It depends only on the scenario and the seed. */
public record Schedule(List<Entry> entries) {

  public int faultCount() {
    return entries.stream().mapToInt(entry -> entry.faults().size()).sum();
  }

  /**
   * One step, after which the cluster must recover.
   *
   * @param pause how long the cluster runs undisturbed first
   * @param faults the faults that overlap, in the order in which they start
   * @param duration how long each fault lasts at least
   * @param seed for the faults' own choices, such as which follower to kill
   */
  public record Entry(Duration pause, List<Fault> faults, Duration duration, long seed) {

    @Override
    public String toString() {
      return "wait %d ms, then %s for %d ms (seed %d)".formatted(pause.toMillis(), faults, duration.toMillis(), seed);
    }
  }

  /** Each fault once, in the given order. */
  public static Schedule ordered(List<Fault> faults, Random random) {
    return new Schedule(faults.stream().map(fault -> entry(List.of(fault), random)).toList());
  }

  /** Each fault once per round, in random order. */
  public static Schedule shuffled(List<Fault> faults, int rounds, Random random) {
    List<Fault> all = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      List<Fault> next = new ArrayList<>(faults);
      Collections.shuffle(next, random);
      all.addAll(next);
    }
    return ordered(all, random);
  }

  /** Adds a random one of {@code others} to each entry. */
  public Schedule overlappedWith(List<Fault> others, Random random) {
    return new Schedule(entries.stream()
        .map(entry -> entry(List.of(entry.faults().getFirst(), others.get(random.nextInt(others.size()))), random))
        .toList());
  }

  private static Entry entry(List<Fault> faults, Random random) {
    // Longer than the election timeout of two to three seconds.
    return new Entry(Duration.ofMillis(random.nextInt(1000, 3000)), faults,
        Duration.ofMillis(random.nextInt(4000, 7000)), random.nextLong());
  }
}
