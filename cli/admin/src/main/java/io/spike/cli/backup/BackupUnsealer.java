package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.restore.LocalWriter;
import java.io.IOException;
import java.util.Collection;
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
      Optional<SecretBytes> key = findRootKey(submitted, cluster, epoch);
      if (key.isPresent() && writer.unseal(key.get()))
        return;
    }
  }

  /** Empty unless enough shards of one share set give this root key. The caller closes it. */
  static Optional<SecretBytes> findRootKey(List<RestoreRequest> submitted, Cluster cluster, RootEpoch epoch) {
    Map<String, Map<Long, RestoreRequest>> sets = new HashMap<>();
    for (RestoreRequest each : submitted) {
      if (!belongsTo(each, cluster, epoch))
        continue;
      Optional<HolderShardLabel> label = HolderShardLabel.parse(each.label());
      Map<Long, RestoreRequest> set = sets.computeIfAbsent(label.map(HolderShardLabel::shareSet).orElse(""),
          _ -> new HashMap<>());
      set.put(each.id(), each);
      if (set.size() == label.map(HolderShardLabel::threshold).orElse(epoch.threshold())) {
        SecretBytes key = combine(set.values());
        if (epoch.isKey(key, cluster.clusterId()))
          return Optional.of(key);
        key.close();
      }
    }
    return Optional.empty();
  }

  static boolean canUnseal(List<RestoreRequest> submitted, Cluster cluster, RootEpoch epoch) {
    try (SecretBytes key = findRootKey(submitted, cluster, epoch).orElse(null)) {
      return key != null;
    }
  }

  static boolean belongsTo(RestoreRequest shard, Cluster cluster, RootEpoch epoch) {
    try (SecretBytes value = valueOf(shard)) {
      if (!shard.label().isEmpty())
        return HolderShardLabel.parse(shard.label())
            .filter(label -> label.isValidFor(cluster, epoch, shard.id(), value))
            .isPresent();
      return ShareCommitments.ofStored(cluster.clusterId(), epoch.number(), epoch.threshold(), epoch.shardCommitments())
          .indexOf(value).equals(OptionalInt.of((int) shard.id()));
    }
  }

  private static SecretBytes combine(Collection<RestoreRequest> set) {
    List<Shard> shards = set.stream().map(each -> new Shard((int) each.id(), valueOf(each))).toList();
    try {
      return Shamir.combine(shards);
    } finally {
      shards.forEach(Shard::close);
    }
  }

  private static SecretBytes valueOf(RestoreRequest shard) {
    return SecretBytes.copyAndWipe(Objects.requireNonNull(shard.shard()).clone());
  }
}
