package io.spike.store.cluster;

import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or rejects the steps of a root key rotation (start, rewrap, close) when they are applied. Pure, and needs no
 * key: a wrapped key's owner and root epoch are not encrypted.
 *
 * <p>All keys to rewrap are in entries before the rotation's first, since nothing is wrapped by the old root key after
 * it.
 */
final class RotationDecider {

  private RotationDecider() {}

  /** Starts a rotation; only one can be in progress. */
  static Decision start(Cluster cluster, ClusterEvent.RootRotationStarted event, int proposalRootEpoch,
      List<WrappedKey> keys) {
    if (!cluster.shardsDistributed()) {
      return Decision.refuse(new Refusal.NotReady());
    }
    if (cluster.sealed()) {
      return Decision.refuse(new Refusal.ClusterSealed());
    }
    if (cluster.rotation() != null) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    int old = cluster.rootEpoch();
    int next = event.rootEpoch();
    if (proposalRootEpoch != old || next != old + 1) {
      return Decision.refuse(new Refusal.StaleEpoch());
    }
    List<KeyId> expected = List.of(new KeyId(WrappedKey.Type.SHARE_SET, 0, 0, next),
        new KeyId(WrappedKey.Type.ROOT, 0, next, old), new KeyId(WrappedKey.Type.ROOT, 0, old, next),
        new KeyId(WrappedKey.Type.SHARE_SET, 0, 0, old));
    List<KeyId> afterCompromise = new ArrayList<>(expected);
    afterCompromise.add(new KeyId(WrappedKey.Type.TOKEN, 0, next, next));
    return keyIds(keys).equals(expected) || keyIds(keys).equals(afterCompromise)
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /**
   * Replaces rows with their rewrapped keys. Each row's keys must be complete and in order.
   *
   * @param rows returns the keys that an entry added; empty if they were removed
   */
  static Decision rewrap(Cluster cluster, ClusterEvent.KeysRewrapped event, List<WrappedKey> keys,
      LongFunction<Optional<List<WrappedKey>>> rows) {
    Refusal notReady = checkReady(cluster, event.rootEpoch());
    if (notReady != null) {
      return Decision.refuse(notReady);
    }
    List<KeyId> expected = new ArrayList<>();
    long last = 0;
    for (long entry : event.entries()) {
      Optional<List<WrappedKey>> row = entry > last && entry < cluster.root().startSequence()
          ? rows.apply(entry)
          : Optional.empty();
      if (row.isEmpty()) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      last = entry;
      row.get().stream().filter(key -> key.type() != WrappedKey.Type.SHARE_SET)
          .forEach(key -> expected.add(KeyId.of(key, event.rootEpoch())));
    }
    return last > 0 && keyIds(keys).equals(expected)
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /** Closes the rotation once every Keeper and every key uses the new root key and its recovery shards were issued. */
  static Decision close(Cluster cluster, ClusterEvent.RootRotationClosed event, List<WrappedKey> keys,
      LongFunction<Optional<List<WrappedKey>>> rows) {
    Refusal notReady = checkReady(cluster, event.rootEpoch());
    if (notReady != null) {
      return Decision.refuse(notReady);
    }
    Rotation rotation = cluster.rotation();
    boolean recoverable = cluster.recoveryShardsEpoch() == cluster.rootEpoch() || event.dropsOldRecovery()
        || rotation != null && rotation.skipsRecoveryShards();
    if (rotation == null || rotation.remainingKeyRows() > 0 || !recoverable) {
      return Decision.refuse(new Refusal.NotReady());
    }
    List<KeyId> expected = new ArrayList<>(List.of(new KeyId(WrappedKey.Type.SHARE_SET, 0, 0, event.rootEpoch())));
    // Closing removes the row that has introduced the token key.
    expected.addAll(
        keyIds(rows.apply(cluster.root().startSequence()).orElse(List.of()).stream().filter(WrappedKey::isTokenKey)
            .toList()));
    return keyIds(keys).equals(expected)
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  private static @Nullable Refusal checkReady(Cluster cluster, int rootEpoch) {
    Rotation rotation = cluster.rotation();
    if (rotation == null) {
      return new Refusal.NothingNew();
    }
    if (rootEpoch != cluster.rootEpoch()) {
      return new Refusal.StaleEpoch();
    }
    return rotation.shardsDistributed() ? null : new Refusal.NotReady();
  }

  private static List<KeyId> keyIds(List<WrappedKey> keys) {
    return keys.stream().map(key -> KeyId.of(key, key.rootEpoch())).toList();
  }

  /** Identifies a key and the root epoch that wraps it. */
  private record KeyId(WrappedKey.Type type, int tenant, int keyEpoch, int rootEpoch) {

    static KeyId of(WrappedKey key, int rootEpoch) {
      return new KeyId(key.type(), key.tenant(), key.keyEpoch(), rootEpoch);
    }
  }
}
