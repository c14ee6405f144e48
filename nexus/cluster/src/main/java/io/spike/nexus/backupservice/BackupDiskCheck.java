package io.spike.nexus.backupservice;

import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.backup.BackupDisk;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.task.PeriodicTask;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Watches which disk a directory target is on. It has a task of its own, because a mount can hang. Thread-safe. */
public final class BackupDiskCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_RESULT_AGE = Duration.ofMinutes(1);

  private record Finding(Optional<NodeProblem> problem, long expiryNanos) {}

  private final BackupSettings settings;
  private final Path dataDirectory;
  private volatile Finding last = new Finding(Optional.empty(), System.nanoTime());

  public BackupDiskCheck(BackupSettings settings, Path dataDirectory) {
    this.settings = settings;
    this.dataDirectory = dataDirectory;
  }

  public PeriodicTask task() {
    return PeriodicTask.of("backup-disk", INTERVAL, this::refresh).onPlatformThread();
  }

  /** Never blocks. */
  public Optional<NodeProblem> problem() {
    Finding finding = last;
    return settings.isDirectory() && System.nanoTime() - finding.expiryNanos >= 0
        ? Optional.of(NodeProblem.unknown("the backup directory has not responded"))
        : finding.problem;
  }

  private Duration refresh() {
    if (!settings.isDirectory()) {
      return PeriodicTask.FOREVER;
    }
    last = new Finding(check(), System.nanoTime() + MAX_RESULT_AGE.toNanos());
    return INTERVAL;
  }

  private Optional<NodeProblem> check() {
    try {
      return NodeProblem.of(ProblemCode.BACKUP_ON_DATA_DISK,
          BackupDisk.findRisk(Path.of(settings.target()), dataDirectory));
    } catch (IOException e) {
      return Optional.of(NodeProblem.unknown("cannot find the backup directory's disk: " + BackupTarget.describe(e)));
    }
  }
}
