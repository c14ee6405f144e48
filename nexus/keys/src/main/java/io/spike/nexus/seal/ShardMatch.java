package io.spike.nexus.seal;

import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.util.List;

/** The share set of the root key that a submitted recovery shard belongs to. */
sealed interface ShardMatch {

  /** @param shareSet the same for the shards that can be combined */
  record Valid(String shareSet, int threshold) implements ShardMatch {}

  record Invalid(String reason) implements ShardMatch {}

  /** @param label empty for an exported shard */
  static ShardMatch of(EventStore store, Cluster cluster, int index, SecretBytes shard, String label) {
    if (label.isEmpty()) {
      return ofExported(store, cluster, index, shard);
    }
    HolderShardLabel parsed = HolderShardLabel.parse(label).orElseThrow();
    return cluster.validRootEpochs().stream().anyMatch(root -> parsed.isValidFor(cluster, root, index, shard))
        ? new Valid(parsed.shareSet(), parsed.threshold())
        : new Invalid("shard " + index + " is not valid: " + parsed.describeMismatch(cluster));
  }

  /** Distinguishes a shard of a closed epoch from one that never belonged to this cluster. */
  private static ShardMatch ofExported(EventStore store, Cluster cluster, int index, SecretBytes shard) {
    List<ShareCommitments> valid = ShareSets.validCommitments(cluster);
    ShareCommitments shareSet = valid.stream().filter(each -> each.indexOf(shard).isPresent()).findFirst()
        .orElse(valid.getFirst());
    String error = ShardCollection.validationError(shareSet, index, shard);
    if (error == null) {
      return new Valid(Integer.toString(shareSet.rootEpoch()), shareSet.threshold());
    }
    if (shareSet.indexOf(shard).isPresent()) {
      return new Invalid(error);
    }
    return new Invalid(store.rootRotation().epochs().stream()
        .filter(epoch -> ShareSets.commitments(cluster, epoch).indexOf(shard).isPresent()).findFirst()
        .map(epoch -> "shard " + index + " belongs to closed root epoch " + Integer.toUnsignedString(epoch.number())
            + "; use the shards of root epoch " + Integer.toUnsignedString(cluster.rootEpoch()))
        .orElse(error));
  }
}
