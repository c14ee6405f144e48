package io.spike.nexus.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The files at the backup target that a predecessor or a restored copy of this cluster has written.
 *
 * @param files never empty
 * @param mayBeOwn whether their names have this cluster's epoch and no history, so that either may have written them
 * @param concurrentIncrementTime when it last shipped entries beside this cluster, if {@code ConcurrentWrites} found any
 */
public record OtherHistory(String id, List<BackupName> files, boolean mayBeOwn,
    Optional<Instant> concurrentIncrementTime) {

  public Instant newestTime() {
    return files.stream().map(BackupName::time).max(Comparator.naturalOrder()).orElseThrow();
  }

  /** Whether it is a later restore than the history of this epoch, which began at {@code start}. */
  public boolean isSuccessorOf(long epoch, Instant start) {
    return files.getFirst().position().clusterEpoch() > epoch && newestTime().isAfter(start);
  }

  /** Whether it has certainly run beside the history that began at {@code start}. */
  public boolean isConcurrent(Instant start) {
    return concurrentIncrementTime.isPresent() || (!mayBeOwn && newestTime().isAfter(start));
  }

  /** Whether its cluster has written since {@code start}, or has not yet missed a backup. Its interval may be the default. */
  public boolean mayBeRunning(Instant start, Duration interval) {
    return newestTime().isAfter(start)
        || Instant.now().isBefore(start.plus(Collections.max(List.of(interval.multipliedBy(2), Duration.ofDays(1)))));
  }

  /** The clause for {@code spike status}. */
  public String describe(long epoch, Instant start, Duration interval) {
    String summary = id + " (backups: " + files.stream().filter(BackupName::isBackup).count() + ", newest "
        + newestTime() + concurrentIncrementTime.map(time -> "; increments until " + time).orElse("") + ")";
    return isConcurrent(start)
        ? "WARNING: another copy of this cluster has written to the target, as history " + summary
            + (isSuccessorOf(epoch, start)
                ? ", and may have replaced this one; keep clients away from one of the two, and stop it"
                : "; if it still runs, keep clients away from it and stop it")
        : "the target keeps history " + summary
            + (mayBeRunning(start, interval)
                ? ", whose cluster may still be running"
                : " until you run 'spike operator backup delete " + id + "'");
  }
}
