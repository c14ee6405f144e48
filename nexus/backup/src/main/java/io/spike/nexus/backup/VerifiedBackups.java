package io.spike.nexus.backup;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.Rotation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This history's verified backups at the target, and which of them the current recovery shards (the operators' Shamir shards of
 * the root key) can decrypt. A backup holds keys wrapped by the root key of its time, so after a rotation older backups
 * need the old shards.
 *
 * @param entries newest first
 */
public record VerifiedBackups(List<BackupName> entries) {

  public static final VerifiedBackups NONE = new VerifiedBackups(List.of());

  /**
   * The time of the newest backup that valid recovery shards can decrypt. The old shards stay valid until a rotation
   * completes.
   */
  public Optional<Instant> newestRestorableTime(@Nullable Cluster cluster) {
    if (cluster == null) {
      return Optional.empty();
    }
    Rotation rotation = cluster.rotation();
    return takenSince(rotation == null ? cluster.root() : rotation.previousEpoch()).stream().map(BackupName::time)
        .findFirst();
  }

  /** Adds those of {@code earlier} that were taken after {@code since}, whether or not the target still has them. */
  public VerifiedBackups including(VerifiedBackups earlier, Instant since) {
    return new VerifiedBackups(
        Stream.concat(entries.stream(), earlier.entries.stream().filter(backup -> backup.time().isAfter(since)))
            .distinct().sorted(BackupName.NEWEST_FIRST).toList());
  }

  /** Backs off from the third backup within an interval, because each one displaces the oldest. */
  public boolean allowsExtraBackup(Instant now, Duration interval) {
    long recent = entries.stream().filter(backup -> backup.time().isAfter(now.minus(interval))).count();
    return recent < 3
        || !now.isBefore(entries.getFirst().time().plus(interval.dividedBy(8L << (2 * Math.max(0, 6 - recent)))));
  }

  /** The summary that {@code spike status} shows. */
  public String describe(@Nullable Cluster cluster) {
    if (cluster == null || entries.isEmpty()) {
      return "no verified backup";
    }
    long olderKeyCount = entries.stream()
        .filter(backup -> backup.position().sequence() < cluster.root().startSequence())
        .count();
    List<BackupName> currentKeyBackups = takenSince(cluster.root());
    if (currentKeyBackups.isEmpty()) {
      return "WARNING: no backup can be restored with the new root key yet; keep the old recovery shards "
          + "for the backup of "
          + entries.getFirst().time();
    }
    String verified = "verified " + currentKeyBackups.getFirst().time();
    return olderKeyCount == 0
        ? verified
        : verified + "; " + olderKeyCount + (olderKeyCount == 1 ? " older backup needs" : " older backups need")
            + " the recovery shards of an earlier root key";
  }

  private List<BackupName> takenSince(RootEpoch key) {
    return entries.stream().filter(backup -> backup.position().sequence() >= key.startSequence()).toList();
  }
}
