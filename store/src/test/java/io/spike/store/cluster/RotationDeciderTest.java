package io.spike.store.cluster;

import io.spike.store.cluster.ClusterEvent.KeysRewrapped;
import io.spike.store.cluster.ClusterEvent.RootRotationClosed;
import io.spike.store.cluster.ClusterEvent.RootRotationStarted;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Refusal;
import io.spike.store.testing.InMemoryLogView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RotationDeciderTest {

  private static final long STARTED_AT = 10;
  private static final Command CLOSE = new RootRotationClosed(2, false);

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void startLinksOldAndNextRootKey() {
    log.assertRefuses(start(3), new Refusal.StaleEpoch());
    log.assertRefuses(start(2), new Refusal.Malformed());
    log.proposedKeys = List.of(key(WrappedKey.Type.SHARE_SET, 0, 2), key(WrappedKey.Type.ROOT, 2, 1),
        key(WrappedKey.Type.ROOT, 1, 2),
        key(WrappedKey.Type.SHARE_SET, 0, 1));
    log.assertAccepts(start(2));
  }

  @Test
  void startNeedsReadyCluster() {
    givenCluster(null, /* distributed= */ false, /* sealed= */ false);
    log.assertRefuses(start(3), new Refusal.NotReady());
    givenCluster(null, /* distributed= */ true, /* sealed= */ true);
    log.assertRefuses(start(3), new Refusal.ClusterSealed());
    givenRowsToRewrap(1);
    log.assertRefuses(start(3), new Refusal.NothingNew());
  }

  @Test
  void stepsNeedDistributedShardsOfTheirRotation() {
    log.assertRefuses(CLOSE, new Refusal.NothingNew());
    givenCluster(new Rotation(root(1), false, 0, true), /* distributed= */ true, /* sealed= */ false);
    log.assertRefuses(new RootRotationClosed(1, false), new Refusal.StaleEpoch());
    log.assertRefuses(rewrap(1L), new Refusal.NotReady());
  }

  @Test
  void rewrapReplacesEachOlderRowCompletely() {
    givenRowsToRewrap(1);
    log.keysByEntry.put(1L, List.of(key(WrappedKey.Type.SHARE_SET, 0, 1), key(WrappedKey.Type.TENANT, 1, 1)));
    log.keysByEntry.put(STARTED_AT, List.of(key(WrappedKey.Type.ROOT, 2, 1)));
    log.assertRefuses(rewrap(), new Refusal.Malformed());
    log.assertRefuses(rewrap(1L), new Refusal.Malformed());
    log.assertRefuses(rewrap(1L, 1L), new Refusal.NothingNew());
    log.assertRefuses(rewrap(STARTED_AT), new Refusal.NothingNew());
    log.proposedKeys = List.of(key(WrappedKey.Type.TENANT, 2, 2));
    log.assertRefuses(rewrap(1L), new Refusal.Malformed());
    log.proposedKeys = List.of(key(WrappedKey.Type.TENANT, 1, 2));
    log.assertAccepts(rewrap(1L));
  }

  @Test
  void closeWaitsForRewrapAndRecoveryShards() {
    log.proposedKeys = List.of(key(WrappedKey.Type.SHARE_SET, 0, 2));
    givenRowsToRewrap(1);
    log.assertRefuses(new RootRotationClosed(2, true), new Refusal.NotReady());
    givenRowsToRewrap(0);
    log.assertRefuses(CLOSE, new Refusal.NotReady());
    log.assertAccepts(new RootRotationClosed(2, true));
  }

  @Test
  void recoveryShardsCanBeWaivedAtStart() {
    log.proposedKeys = List.of(key(WrappedKey.Type.SHARE_SET, 0, 2));
    givenCluster(new Rotation(root(1), true, 0, true), /* distributed= */ true, /* sealed= */ false);
    log.assertAccepts(CLOSE);
  }

  private void givenRowsToRewrap(long rows) {
    givenCluster(new Rotation(root(1), true, rows, false), /* distributed= */ true, /* sealed= */ false);
  }

  /** A cluster with its second root key, and no recovery shards. */
  private void givenCluster(@Nullable Rotation rotation, boolean distributed, boolean sealed) {
    log.putHead(Subject.CLUSTER, BlindedName.NONE, new Cluster(new byte[16], root(2), rotation, distributed,
        FeatureLevel.NEWEST, 1, 0, new byte[32], new byte[32], 1, 0, sealed, 0, List.of(), 0).encode());
  }

  private static RootEpoch root(int epoch) {
    return new RootEpoch(epoch, 1, 1, new byte[32], List.of(new byte[32]), STARTED_AT);
  }

  private static Command start(int epoch) {
    return new RootRotationStarted(epoch, 1, 1, new byte[32], List.of(new byte[32]), false);
  }

  private static Command rewrap(Long... entries) {
    return new KeysRewrapped(2, List.of(entries));
  }

  private static WrappedKey key(WrappedKey.Type type, int keyEpoch, int rootEpoch) {
    return new WrappedKey(type, 0, keyEpoch, rootEpoch, new byte[60]);
  }
}
