package io.spike.cli.init.cluster;

import io.spike.api.HoldersResponse;
import io.spike.api.RootKeyStatus;
import io.spike.cli.init.directory.SavedShards;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Prints what a restore needs, and where the files of the administrator's directory belong. */
public record KeptFiles(ClusterAccess cluster) {

  /**
   * @param isHealthy whether the status has no problem, so that the holders' files are known to be at the target
   * @param hasNewHolders whether plain shards may just have been replaced, also if they have left the directory
   * @param hasUsedShards whether shards were brought to this machine, to restore or unseal
   */
  public void print(boolean isHealthy, boolean hasNewHolders, boolean hasUsedShards)
      throws IOException, CommandException {
    SetupDirectory directory = cluster.setup();
    ClusterSpec spec = cluster.spec();
    PrintStream out = cluster.console().out();
    RootKeyStatus key;
    try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
      key = new RootKeySetup(cluster, admin).currentKey();
    }
    out.print("\nA restore needs the backups, the recovery kit and " + describeShards(key) + ".\n");
    List<Path> saved = new SavedShards(directory, cluster.console()).listEpochs();
    boolean areReplaced = isHealthy && haveHoldersAllKeys(key);
    List<Path> epochs = saved.stream().filter(epoch -> !areReplaced || epoch.endsWith("epoch-" + key.epoch())).toList();
    if (areReplaced && (hasNewHolders || epochs.size() < saved.size()))
      out.print("Plain shards from before root epoch " + key.epoch()
          + " no longer unseal the cluster, but they still decrypt earlier backups.\nDestroy them, also in "
          + directory.shards() + ", unless you keep backups outside the target or from before a restore.\n");
    out.println("Move these off this machine. The servers and your context do not need them.");
    epochs.forEach(epoch -> out.println("  " + epoch));
    if (!epochs.isEmpty())
      out.println("      Shards decrypt the backups of their epoch. Keep them apart from the backups"
          + (spec.hosts().size() == 1 ? "." : ", each with another person."));
    out.print(
        "  " + directory.kit() + "\n      Keep a copy outside this site, and replace it whenever it is saved again.\n");
    if (!spec.usesSpire())
      out.print("  The rest of " + directory.root()
          + "\n      Keep it offline. Its ca-keys and hosts give access to all secrets. You need it to renew certificates.\n");
    if (hasUsedShards)
      out.print("Delete any copies of shards and CA keys that you brought to this machine, and keep the originals.\n"
          + "After a restore, keep the old directory for its shards, because the new one does not have them.\n");
  }

  private static boolean haveHoldersAllKeys(RootKeyStatus key) {
    HoldersResponse holders = key.holders();
    return holders != null && holders.ready() && holders.uncoveredBackups().isEmpty() && key.epoch() > 1
        && key.rotation() == null;
  }

  private String describeShards(RootKeyStatus key) {
    HoldersResponse holders = key.holders();
    if (holders != null && RootKeySetup.countConfirmed(holders) >= holders.threshold())
      return "the shards of " + holders.threshold() + " holders";
    int threshold = cluster.spec().threshold();
    return (threshold == 1 ? "the recovery shard" : threshold + " recovery shards") + " of root epoch " + key.epoch();
  }
}
