package io.spike.chaos.run;

import io.spike.chaos.fault.Fault;
import io.spike.chaos.fault.Schedule;
import io.spike.chaos.fault.TargetOutage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * What a seed of the site-lost scenario does. Any eight consecutive seeds cover all combinations of the first two
 * choices, and any three both kinds of shards.
 *
 * @param hasLaterBackups whether full backups are frequent; otherwise the restore should need the whole chain
 * @param finalOutage the state of the target when the site is lost; empty if it is healthy
 * @param hasHolders whether holders receive the shards, and the root key rotates on a schedule; otherwise they are exported
 */
record SiteLossPlan(boolean hasLaterBackups, Optional<TargetOutage> finalOutage, boolean hasHolders) {

  static SiteLossPlan of(long seed) {
    return new SiteLossPlan(seed % 2 == 1, seed / 2 % 2 == 0
        ? Optional.empty()
        : Optional.of(seed / 4 % 2 == 0 ? TargetOutage.STOPPED : TargetOutage.HANGING), seed % 3 != 0);
  }

  /** Long enough that the site is lost between two rotations. */
  Optional<Duration> rootRotationInterval() {
    return Optional.of(Duration.ofSeconds(75)).filter(_ -> hasHolders);
  }

  Duration backupInterval() {
    return hasLaterBackups ? Duration.ofSeconds(8) : Duration.ofDays(1);
  }

  /** In each round, one leader is killed during an outage, and one outside. */
  Schedule schedule(int rounds, Random random) {
    List<Schedule.Entry> entries = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      List<Fault> outages = new ArrayList<>(List.of(Fault.TARGET_DOWN, Fault.TARGET_HANGS));
      Collections.shuffle(outages, random);
      entries.add(entry(random, random.nextInt(3000, 6500), outages.getFirst(), Fault.KILL_LEADER));
      entries.add(entry(random, random.nextInt(2500, 6500), outages.getLast()));
      entries.add(entry(random, 0, Fault.KILL_LEADER));
    }
    entries.add(entry(random, 0, Fault.TENANT_KEY_ROTATION));
    // Its completion causes a full backup, so the other seeds rotate just before the loss.
    if (hasLaterBackups && !hasHolders) {
      entries.add(entry(random, 0, Fault.ROOT_KEY_ROTATION));
    }
    Collections.shuffle(entries, random);
    return new Schedule(entries);
  }

  private static Schedule.Entry entry(Random random, int millis, Fault... faults) {
    return new Schedule.Entry(Duration.ofMillis(random.nextInt(1000)), List.of(faults), Duration.ofMillis(millis),
        random.nextLong());
  }
}
