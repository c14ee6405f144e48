package io.spike.cli.backup;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.HolderShardFile;
import io.spike.nexus.backup.OpenPgpMessages;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.IssuedShards;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that a target still has the holders' shards that unseal a restored log. */
record HolderFileCheck(RestoreJob job, TargetHistory history) {

  /** Only a dry run fails, because the holders may have copies of their files. */
  void run(LogStore log) throws IOException, InterruptedException, CommandException {
    List<RootEpoch> epochs = log.state().requireCluster().validRootEpochs();
    IssuedShards issued = IssuedShards.since(log, epochs.getLast());
    if (epochs.stream().map(RootEpoch::number).noneMatch(issued.stored()::contains))
      return;
    BackupTarget target = history.increments().target();
    List<HolderShardFile> intact = new ArrayList<>();
    for (HolderShardFile file : HolderShardFile.list(target)) {
      if (file.history().equals(history.id()) && epochs.stream().anyMatch(epoch -> epoch.number() == file.rootEpoch())
          && OpenPgpMessages.isIntact(file.read(target)))
        intact.add(file);
    }
    List<HolderShardFile> set = HolderShardFile.newestUsableSet(intact);
    if (!set.isEmpty()) {
      if (job.explainsUnsealing)
        job.console.notice("holders can unseal this restore in place of exported shards; it takes "
            + set.getFirst().threshold() + " of "
            + set.stream().map(HolderShardFile::holder).sorted().collect(Collectors.joining(", ")));
      return;
    }
    String problem = "the target has too few intact holders' shards of root epoch " + epochs.getFirst().number();
    if (job.parsed.has(BackupRestore.DRY_RUN) && job.shards.isEmpty()
        && epochs.stream().map(RootEpoch::number).noneMatch(issued.exported()::contains))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          problem
              + ", and none were exported; check that shards/ is not missing, or let the running cluster replace it.");
    job.console.notice("warning: " + problem + "; unsealing needs copies of them, or exported shards");
  }
}
