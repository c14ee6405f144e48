package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/** Unseals a local copy of a backup with recovery shards. The root key stays in this process's memory. */
final class BackupUnsealer {

  private BackupUnsealer() {}

  /** Leaves the store sealed, with a notice, if the shards are valid but do not suffice. */
  static void unseal(EventStore store, List<RestoreRequest> submitted, Console console) throws CommandException {
    Cluster cluster = store.state().requireCluster();
    Map<Integer, Map<Integer, Shard>> byEpoch = new HashMap<>();
    List<SecretBytes> values = new ArrayList<>();
    try {
      for (RestoreRequest each : submitted) {
        SecretBytes value = SecretBytes.copyAndWipe(Objects.requireNonNull(each.shard()));
        values.add(value);
        int index = (int) each.id();
        RootEpoch epoch = cluster.validRootEpochs().stream()
            .filter(valid -> ShareCommitments
                .ofStored(cluster.clusterId(), valid.number(), valid.threshold(), valid.shardCommitments())
                .indexOf(value).equals(OptionalInt.of(index)))
            .findFirst()
            .orElseThrow(() -> CommandException.usage("shard " + index + " does not belong to this backup, which needs "
                + BackupInspector.describeRequiredShards(cluster) + "."));
        Map<Integer, Shard> shards = byEpoch.computeIfAbsent(epoch.number(), _ -> new HashMap<>());
        shards.put(index, new Shard(index, value));
        if (shards.size() == epoch.threshold() && store.sealManager().unseal(Shamir.combine(shards.values())))
          return;
      }
      console.notice("key names stay encrypted: " + (cluster.sealed()
          ? "an operator had sealed the cluster"
          : "too few recovery shards; the backup needs " + BackupInspector.describeRequiredShards(cluster)));
    } finally {
      values.forEach(SecretBytes::close);
    }
  }
}
