package io.spike.cli.init.cluster;

import io.spike.api.HoldersResponse;
import io.spike.api.KeeperCountRequest;
import io.spike.api.RecoverAnswer;
import io.spike.api.RootKeyStatus;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.RecoveryFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** Splits the root key among all Keepers, and saves the recovery shards of every key on the way. */
record RootKeySetup(ClusterAccess cluster, SpikeClient admin) {

  void run(boolean hasNewKeepers) throws IOException, InterruptedException, CommandException {
    String failure = "the root key is not ready; correct this, and run the command again:";
    if (hasNewKeepers)
      cluster.waiter().require(failure, () -> {
        // A restored cluster starts this rotation by itself, and then waits for the export.
        List<String> missing = saveShardsIfDue();
        if (missing.isEmpty())
          admin.call(OperatorEndpoints.KEEPER_COUNT,
              new KeeperCountRequest(cluster.spec().hosts().size(), cluster.spec().threshold()));
        return missing;
      });
    cluster.waiter().require(failure, this::saveShardsIfDue);
  }

  List<String> saveShardsIfDue() throws IOException, CommandException {
    RootKeyStatus key = currentKey();
    // The cluster records an export before this process has written the files.
    Path started = cluster.setup().root().resolve("export-started");
    if (key.hasReadyHolders() || (key.recovery() == key.epoch() && !Files.exists(started)))
      return key.rotation() == null ? List.of() : List.of("the root key is being rotated: " + key.rotation());
    HoldersResponse holders = key.holders();
    if (holders != null && countConfirmed(holders) > 0 && !Files.exists(started))
      throw new CommandException(ExitCode.NOT_READY,
          "nobody can restore new changes, because the holders cannot receive the new root key (" + holders.summary()
              + ").",
          List.of("Correct that with 'spike operator holders' and the recover role, and run this again.",
              "Without SPIRE, that role comes from '" + cluster.setup().command("certificate NAME --role recover")
                  + "'."));
    PrivateFiles.write(started, "");
    Path directory = cluster.setup().shards().resolve("epoch-" + key.epoch());
    try (SpikeClient recover = cluster.open(Role.RECOVER); RecoverAnswer response = recover.recover()) {
      RootKeyStatus after = currentKey();
      SortedMap<Integer, byte[]> shards = response.shards();
      // Otherwise these may be the shards of another key, which would replace this one's files.
      if (shards != null && !shards.isEmpty() && after.epoch() == key.epoch() && after.recovery() == key.epoch()) {
        new RecoveryFiles(directory, /* force= */ true).write(shards);
        Files.delete(started);
        cluster.console().out().println("Saved the recovery shards in " + directory + ".");
      }
    }
    return List.of("the recovery shards are being exported");
  }

  /** With holders, nothing is exported, and their approval must be able to come first. */
  void saveShardsUnlessHeld() throws IOException, CommandException {
    HoldersResponse holders = currentKey().holders();
    if (holders == null || countConfirmed(holders) == 0) {
      var _ = saveShardsIfDue();
    }
  }

  static long countConfirmed(HoldersResponse holders) {
    return holders.holders().stream().filter(holder -> holder.lastProof() != null).count();
  }

  /** A follower's status can be from before the last change. */
  RootKeyStatus currentKey() throws CommandException {
    return Objects.requireNonNull(cluster.leaderStatus(admin).rootKey());
  }
}
