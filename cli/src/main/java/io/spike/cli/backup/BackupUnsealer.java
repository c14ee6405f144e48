package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.restore.LocalWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Unseals a local copy of a backup with recovery shards. The root key stays in this process's memory. */
final class BackupUnsealer {

  private BackupUnsealer() {}

  /** Leaves the store sealed if the shards do not suffice. */
  static void unseal(LocalWriter writer, List<RestoreRequest> submitted) throws IOException {
    Cluster cluster = writer.store().state().requireCluster();
    for (RootEpoch epoch : cluster.validRootEpochs()) {
      Optional<SecretBytes> key = findRootKey(submitted, cluster.clusterId(), epoch);
      if (key.isPresent() && writer.unseal(key.get()))
        return;
    }
  }

  /** Empty if too few of the shards belong to this root key. The caller closes it. */
  static Optional<SecretBytes> findRootKey(List<RestoreRequest> submitted, byte[] clusterId, RootEpoch epoch) {
    Map<Integer, Shard> shards = new HashMap<>();
    try {
      for (RestoreRequest each : submitted) {
        if (belongsTo(each, clusterId, epoch))
          shards.computeIfAbsent((int) each.id(), index -> new Shard(index, valueOf(each)));
        if (shards.size() == epoch.threshold())
          return Optional.of(Shamir.combine(shards.values()));
      }
      return Optional.empty();
    } finally {
      shards.values().forEach(Shard::close);
    }
  }

  static boolean belongsTo(RestoreRequest shard, byte[] clusterId, RootEpoch epoch) {
    try (SecretBytes value = valueOf(shard)) {
      return ShareCommitments.ofStored(clusterId, epoch.number(), epoch.threshold(), epoch.shardCommitments())
          .indexOf(value).equals(OptionalInt.of((int) shard.id()));
    }
  }

  private static SecretBytes valueOf(RestoreRequest shard) {
    return SecretBytes.copyAndWipe(Objects.requireNonNull(shard.shard()).clone());
  }
}
