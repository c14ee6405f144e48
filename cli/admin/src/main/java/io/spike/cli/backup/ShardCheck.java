package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.store.RootRotation;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.log.LogStore;
import java.util.List;
import java.util.Optional;

/** Tests each recovery shard against a backup, so that one shard can be tested without the others. */
final class ShardCheck {

  private final RestoreJob job;
  private final Cluster restored;

  /** @param restored the state that the shards are to unseal */
  ShardCheck(RestoreJob job, Cluster restored) {
    this.job = job;
    this.restored = restored;
  }

  /** For a file that is not loaded, so that its earlier root keys are unknown. */
  void requireAllValid() throws CommandException {
    for (RestoreRequest shard : job.shards) {
      if (!reportIfValid(shard))
        throw failure(describeUnknown(shard));
    }
  }

  /**
   * Accepts the shards of other root keys where the restore may need them to pass a rotation.
   *
   * @param latest the restored log, or one that continues it
   */
  void requireUsable(LogStore latest) throws CommandException {
    List<RootEpoch> epochs = RootRotation.epochsOf(latest);
    boolean canUnseal = restored.validRootEpochs().stream()
        .anyMatch(epoch -> BackupUnsealer.canUnseal(job.shards, restored, epoch));
    for (RestoreRequest shard : job.shards) {
      if (reportIfValid(shard))
        continue;
      RootEpoch epoch = findEpoch(shard, epochs).orElse(null);
      if (epoch == null) {
        // A spare shard must not stop a recovery, and an incomplete log may end before the shard's key.
        if (!canUnseal || (job.parsed.has(BackupRestore.DRY_RUN) && !job.isIncomplete))
          throw failure(describeUnknown(shard));
        job.console.notice("warning: " + describeUnknown(shard));
        continue;
      }
      String mismatch = "shard " + shard.id() + " is of root epoch " + epoch.number()
          + " and cannot unseal this restore, which needs " + BackupInspector.describeRequiredShards(restored);
      if (!canUnseal && epoch.number() < restored.rootEpoch()) {
        long last = epochs.stream().filter(later -> later.number() > epoch.number())
            .mapToLong(RootEpoch::startSequence).min().orElseThrow() - 1;
        throw failure(mismatch + "; use the newer shards. If they are lost, and a full backup from before the rotation "
            + "remains, restore the last position that this shard opens with " + BackupRestore.TO + " "
            + latest.clusterEpochOf(last) + "." + last);
      }
      job.console.notice((canUnseal ? "" : "warning: ") + mismatch);
    }
  }

  private boolean reportIfValid(RestoreRequest shard) {
    Optional<RootEpoch> found = findEpoch(shard, restored.validRootEpochs());
    found.ifPresent(epoch -> job.console.notice("shard " + shard.id() + " is valid for root epoch " + epoch.number()
        + "; unsealing takes " + HolderShardLabel.parse(shard.label())
            .map(label -> label.threshold() + " holders' shards of set " + label.setNumber())
            .orElse(epoch.threshold() + " of its " + epoch.shares() + " shards")
        + (epoch.number() == restored.rootEpoch() || !shard.label().isEmpty()
            ? ""
            : ". A rotation is replacing them, so export the new ones")));
    return found.isPresent();
  }

  private Optional<RootEpoch> findEpoch(RestoreRequest shard, List<RootEpoch> epochs) {
    return epochs.stream().filter(epoch -> belongsTo(shard, epoch)).findFirst();
  }

  private boolean belongsTo(RestoreRequest shard, RootEpoch epoch) {
    return BackupUnsealer.belongsTo(shard, restored, epoch);
  }

  private String describeUnknown(RestoreRequest shard) {
    Optional<HolderShardLabel> label = HolderShardLabel.parse(shard.label());
    if (label.isPresent())
      return "shard " + shard.id() + " does not belong to this backup: " + label.get().describeMismatch(restored);
    return "shard " + shard.id() + " does not belong to this backup, which needs "
        + BackupInspector.describeRequiredShards(restored)
        + "; check whether it is mistyped, or of another cluster or root epoch";
  }

  private static CommandException failure(String message) {
    return new CommandException(ExitCode.VERIFICATION_FAILED, message + ".");
  }
}
