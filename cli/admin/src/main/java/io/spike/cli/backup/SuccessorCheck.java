package io.spike.cli.backup;

import io.spike.cli.command.ResultCode;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.cluster.Cluster;
import io.spike.store.log.DataChanges;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Warns of the histories whose changes a restore lacks, and requires consent if one has replaced the restored history.
 *
 * @param log the log that is being restored
 */
record SuccessorCheck(LogStore log, RestoreJob job) {

  /** @param isDeleted whether delete markers hide it, as they do after 'backup delete' in a locked bucket */
  void compareWith(TargetHistory other, boolean isDeleted) throws CommandException, IOException, InterruptedException {
    Cluster cluster = log.state().requireCluster();
    if (!HexFormat.of().formatHex(cluster.clusterId()).startsWith(other.increments().cluster())
        || other.id().equals(log.shortHistoryId().orElseThrow())
        || (other.isUnnamed() && other.epoch() <= cluster.clusterEpoch()))
      return;
    if (log.inheritedHistories().containsKey(other.id())) {
      if (!isDeleted && other.newestTime().isAfter(Instant.ofEpochSecond(0, log.historyStartTime())))
        job.console.notice("warning: history " + other.id() + " went on beside this one until " + other.newestTime()
            + "; this restore lacks any changes that it accepted then");
      return;
    }
    String loss = "history " + other.id() + " was restored later, and written until " + other.newestTime()
        + "; this restore has none of its changes, revocations or destructions";
    boolean isSuperseded = !hasChangeAfter(other.newestTime()) || (!isDeleted && mayHaveBeenUsed(other));
    if (isSuperseded && !job.parsed.has(TargetFlags.ALLOW_SUPERSEDED) && !job.parsed.has(BackupRestore.REHEARSAL))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "nothing was restored: " + loss + ". Restore that history with " + TargetFlags.HISTORY + " " + other.id()
              + (isDeleted ? " " + TargetFlags.ORIGINAL_VERSIONS : "") + ", or accept the loss with "
              + TargetFlags.ALLOW_SUPERSEDED + ".");
    if (isSuperseded || (!isDeleted && other.epoch() > cluster.clusterEpoch())) {
      job.console.notice("warning: " + loss);
      ResultCode.LATER_HISTORY.record(job.console);
    }
  }

  /**
   * A later change in this history does not show that the other one was abandoned, because an old site that comes back
   * accepts writes too.
   */
  private boolean mayHaveBeenUsed(TargetHistory other) throws CommandException, IOException, InterruptedException {
    Optional<String> difference = new HistoryComparison(log, job).compareWithSuccessor(other);
    difference.ifPresent(clause -> job.console.notice("history " + other.id() + " " + clause));
    return difference.isPresent();
  }

  /** @param time from a name, which has whole seconds */
  private boolean hasChangeAfter(Instant time) {
    long nanos = TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time.plusSeconds(1)));
    return DataChanges.findFirstAfter(log, log.sequenceAt(nanos, log.state().sequence())).isPresent();
  }
}
