package io.spike.nexus.backupservice;

import io.spike.api.BackupTargetState;
import io.spike.api.BackupTargetStatus;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.task.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lists the backup target until the node is initialized. Backups there may be the only sign that an empty cluster has
 * lost its disks. Writes nothing. Thread-safe.
 */
public final class EarlierBackupCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration MAX_EMPTY_AGE = Duration.ofSeconds(10);
  private static final BackupTargetStatus UNKNOWN = new BackupTargetStatus(BackupTargetState.UNKNOWN, null);

  private record Finding(BackupTargetStatus status, long nanos) {}

  private final Optional<BackupTarget> target;
  private final BooleanSupplier isInitialized;
  private volatile Finding last = new Finding(UNKNOWN, 0);

  public EarlierBackupCheck(BackupSettings settings, BooleanSupplier isInitialized) {
    this.target = BackupTarget.of(settings);
    this.isInitialized = isInitialized;
  }

  public PeriodicTask task() {
    return PeriodicTask.of("earlier-backups", INTERVAL, this::refresh).onPlatformThread();
  }

  /** Empty once the node is initialized. Never blocks. */
  public Optional<BackupTargetStatus> status() {
    if (isInitialized.getAsBoolean()) {
      return Optional.empty();
    }
    if (target.isEmpty()) {
      return Optional.of(new BackupTargetStatus(BackupTargetState.NOT_CONFIGURED, null));
    }
    Finding finding = last;
    // Only the result that permits a bootstrap expires, so that the cause of a slow failure stays visible.
    boolean isExpired = finding.status.state() == BackupTargetState.EMPTY
        && System.nanoTime() - finding.nanos > MAX_EMPTY_AGE.toNanos();
    return Optional.of(isExpired ? UNKNOWN : finding.status);
  }

  private Duration refresh() throws InterruptedException {
    if (target.isEmpty() || isInitialized.getAsBoolean()) {
      return PeriodicTask.FOREVER;
    }
    last = new Finding(inspect(target.get()), System.nanoTime());
    return INTERVAL;
  }

  private static BackupTargetStatus inspect(BackupTarget target) throws InterruptedException {
    try {
      return describeBackups(target).map(found -> new BackupTargetStatus(BackupTargetState.HAS_BACKUPS, found))
          .orElseGet(() -> checkWritable(target));
    } catch (IOException e) {
      return new BackupTargetStatus(BackupTargetState.UNREADABLE, BackupTarget.describe(e));
    }
  }

  private static Optional<String> describeBackups(BackupTarget target) throws IOException, InterruptedException {
    Optional<String> newest = target.list("").stream().flatMap(file -> BackupName.parse(file).stream())
        .max(Comparator.comparing(BackupName::time))
        .map(name -> "the newest is from " + name.time() + ", of history " + name.history());
    return newest.isPresent() || target.list(IncrementName.FOLDER).isEmpty()
        ? newest
        : Optional.of("there are increments, but no full backup");
  }

  private static BackupTargetStatus checkWritable(BackupTarget target) {
    try {
      target.requireWritable();
      return new BackupTargetStatus(BackupTargetState.EMPTY, null);
    } catch (IOException e) {
      return new BackupTargetStatus(BackupTargetState.UNWRITABLE, BackupTarget.describe(e));
    }
  }
}
