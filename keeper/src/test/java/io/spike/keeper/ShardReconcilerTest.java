package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShardReconcilerTest {

  private static final Duration NEVER = Duration.ofDays(1);

  private final AtomicInteger evaluations = new AtomicInteger();
  private KeeperFixture fixture;
  private List<KeeperServer> keepers;
  private KeeperClient client;
  private SecretBytes key;
  private ShareSet shareSet;
  private ShareCommitments commitments;

  @BeforeEach
  void start() throws Exception {
    fixture = new KeeperFixture();
    keepers = new ArrayList<>(fixture.keepers(3));
    client = fixture.client(fixture.nexus(), KeeperFixture.addresses(keepers));
    key = fixture.manage(Shamir.newKey(KeeperFixture.RANDOM));
    shareSet = fixture.manage(Shamir.newShareSet(key, 2, 3, KeeperFixture.RANDOM));
    commitments = ShardCollectorTest.commitments(shareSet.shards(key));
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  /** Follows the phases of a root key rotation. */
  @Test
  @Tag("slow")
  void keyRotationKeepsOldShardsUntilOldKeyIsRetired() throws Exception {
    try (var first = newReconciler()) {
      assertThat(first.distribute()).isTrue();
    }
    var old = new ShardReconciler.Distribution(commitments, () -> shareSet.shards(key));
    var fresh = secondShareSet();
    var next = fresh.commitments();
    restart(1);
    try (var both = new ShardReconciler(client, List.of(old, fresh), 0, NEVER)) {
      assertThat(both.checkAndRepair()).as("includes a Keeper that restarted empty").isTrue();
      assertAllKeepersHold(1, commitments);
      assertAllKeepersHold(2, next);
      restart(2);
      assertThat(both.checkAndRepair()).isTrue();
      assertAllKeepersHold(1, commitments);
      assertAllKeepersHold(2, next);
    }
    try (var distributed = new ShardReconciler(client, List.of(fresh), 1, NEVER)) {
      assertThat(distributed.distribute()).isTrue();
      assertAllKeepersHold(1, commitments);
    }
    try (var closed = new ShardReconciler(client, fresh, NEVER)) {
      assertThat(closed.distribute()).isTrue();
      assertAllKeepersHold(2, next);
      for (int index = 1; index <= 3; index++) {
        assertThat(client.fetchShard(index, 1)).as("keeper %d", index).isEmpty();
      }
    }
    try (var stale = newReconciler()) {
      assertThat(stale.checkAndRepair()).as("a stale leader that missed the rotation").isFalse();
      assertAllKeepersHold(2, next);
    }
  }

  @Test
  void keeperLimitedToOneShardHoldsNewShardDuringRotation() throws Exception {
    var single = fixture.manage(new SingleSlotKeeper(fixture));
    var mixed = fixture.client(fixture.nexus(), List.of(single.address(), KeeperFixture.address(keepers.get(1)),
        KeeperFixture.address(keepers.get(2))));
    var old = new ShardReconciler.Distribution(commitments, () -> shareSet.shards(key));
    var fresh = secondShareSet();
    try (var first = new ShardReconciler(mixed, old, NEVER)) {
      assertThat(first.distribute()).isTrue();
    }
    try (var both = new ShardReconciler(mixed, List.of(old, fresh), 0, NEVER)) {
      assertThat(both.distribute()).isTrue();
      assertThat(both.checkAndRepair()).isTrue();
    }
    for (int index = 1; index <= 3; index++) {
      var expected = index == 1 ? fresh.commitments() : commitments;
      try (var read = mixed.fetchShard(index, 1).orElseThrow()) {
        assertThat(expected.indexOf(read)).as("keeper %d", index).hasValue(index);
      }
    }
  }

  @Test
  void keeperLimitedToOneShardIsNotOverwrittenWhileAnotherIsUnavailable() throws Exception {
    var slots = List.of(fixture.manage(new SingleSlotKeeper(fixture)), fixture.manage(new SingleSlotKeeper(fixture)),
        fixture.manage(new SingleSlotKeeper(fixture)));
    var single = fixture.client(fixture.nexus(), slots.stream().map(SingleSlotKeeper::address).toList());
    var old = new ShardReconciler.Distribution(commitments, () -> shareSet.shards(key));
    var fresh = secondShareSet();
    try (var first = new ShardReconciler(single, old, NEVER)) {
      assertThat(first.distribute()).isTrue();
    }
    try (var both = new ShardReconciler(single, List.of(old, fresh), 0, NEVER)) {
      slots.get(2).setUnavailable(true);
      assertThat(both.distribute()).isFalse();
      for (int index = 1; index <= 2; index++) {
        try (var read = single.fetchShard(index).orElseThrow()) {
          assertThat(commitments.indexOf(read)).as("keeper %d", index).hasValue(index);
        }
      }
      slots.get(2).setUnavailable(false);
      slots.get(2).clear();
      assertThat(both.distribute()).as("the empty Keeper gets its shard first").isFalse();
      assertThat(both.distribute()).as("then the others get theirs").isTrue();
    }
    for (int index = 1; index <= 3; index++) {
      try (var read = single.fetchShard(index).orElseThrow()) {
        assertThat(fresh.commitments().indexOf(read)).as("keeper %d", index).hasValue(index);
      }
    }
  }

  @Test
  void rotationIsRejectedIfTooFewKeepersCanHoldBothShards() throws Exception {
    var single = fixture.manage(new SingleSlotKeeper(fixture));
    var mixed = fixture.client(fixture.nexus(),
        List.of(single.address(), KeeperFixture.address(keepers.get(1)), KeeperFixture.unusedAddress()));
    assertThat(ShardReconciler.findRotationRisk(mixed, 3, 2)).as("2k - 1 Keepers").isEmpty();
    assertThat(ShardReconciler.findRotationRisk(client, 3, 3)).as("two slots each").isEmpty();
    assertThat(ShardReconciler.findRotationRisk(mixed, 3, 3))
        .hasValue("Keepers 1, 3 are unreachable or cannot hold two shards at"
            + " once; with a threshold of 3 of 3 shards, a rotation could lose the root key");
  }

  private ShardReconciler.Distribution secondShareSet() throws Exception {
    var nextKey = fixture.manage(Shamir.newKey(KeeperFixture.RANDOM));
    var nextShareSet = fixture.manage(Shamir.newShareSet(nextKey, 2, 3, KeeperFixture.RANDOM));
    var shards = nextShareSet.shards(nextKey);
    var next = ShareCommitments.of(KeeperFixture.CLUSTER_ID, 2, 2, shards.stream().map(Shard::value).toList());
    shards.forEach(Shard::close);
    return new ShardReconciler.Distribution(next, () -> nextShareSet.shards(nextKey));
  }

  private void assertAllKeepersHold(int epoch, ShareCommitments expected) throws Exception {
    for (int index = 1; index <= 3; index++) {
      try (var read = client.fetchShard(index, epoch).orElseThrow()) {
        assertThat(expected.indexOf(read)).as("keeper %d", index).hasValue(index);
      }
    }
  }

  @Test
  void distributeOverwritesExistingShards() throws Exception {
    client.contribute(2, KeeperFixture.filled(7), false);
    try (var reconciler = newReconciler()) {
      assertThat(reconciler.distribute()).isTrue();
      assertThat(states(reconciler)).containsOnly(KeeperState.HOLDS_SHARD);
      for (int index = 1; index <= 3; index++) {
        try (var read = client.fetchShard(index).orElseThrow()) {
          assertThat(commitments.indexOf(read)).hasValue(index);
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void inspectionRecomputesShardsOnlyWhenKeeperNeedsRepair() throws Exception {
    try (var reconciler = newReconciler()) {
      assertThat(reconciler.distribute()).isTrue();
      assertThat(reconciler.checkAndRepair()).isTrue();
      assertThat(evaluations).hasValue(1);
      restart(0);
      client.contribute(2, shareSet.shards(key).get(2).value(), false);
      assertThat(reconciler.describeWrongShards()).isEmpty();
      assertThat(reconciler.checkAndRepair()).isTrue();
      assertThat(evaluations).hasValue(2);
      assertThat(reconciler.describeWrongShards()).as("reported even after the repair").containsExactly(
          "Keeper 2 at " + client.address(2) + " returned a wrong shard once");
      try (var next = newReconciler()) {
        next.carryOverCounts(reconciler);
        client.contribute(2, shareSet.shards(key).get(2).value(), false);
        assertThat(next.checkAndRepair()).isTrue();
        assertThat(next.describeWrongShards()).as("counts carry over").containsExactly(
            "Keeper 2 at " + client.address(2) + " returned a wrong shard 2 times");
        assertThat(next.status()).extracting(KeeperReport::wrongShardCount).containsExactly(0, 2, 0);
      }
      try (var read = client.fetchShard(2).orElseThrow()) {
        assertThat(commitments.indexOf(read)).hasValue(2);
      }
    }
  }

  @Test
  void unreachableKeeperDoesNotBlockOthers() throws Exception {
    keepers.get(1).close();
    try (var reconciler = newReconciler()) {
      assertThat(reconciler.distribute()).isFalse();
      assertThat(states(reconciler)).containsExactly(KeeperState.HOLDS_SHARD, KeeperState.UNREACHABLE,
          KeeperState.HOLDS_SHARD);
      assertThat(reconciler.status().get(1).detail()).contains("Keeper 2");
    }
  }

  @Test
  void withoutRootKeyEmptyKeepersAreReportedButNotRepaired() throws Exception {
    try (var reconciler = new ShardReconciler(client, new ShardReconciler.Distribution(commitments, List::of), NEVER)) {
      assertThat(reconciler.checkAndRepair()).isFalse();
      assertThat(reconciler.distribute()).isFalse();
      assertThat(states(reconciler)).containsOnly(KeeperState.EMPTY);
    }
  }

  @Test
  void backgroundLoopResendsShardToRestartedKeeper() throws Exception {
    try (var reconciler = newReconciler()) {
      assertThat(states(reconciler)).containsOnly(KeeperState.UNKNOWN);
      reconciler.start(Duration.ofMillis(50), Duration.ofMillis(50));
      Awaitility.await().atMost(KeeperFixture.TIMEOUT)
          .until(() -> states(reconciler).stream().allMatch(KeeperState.HOLDS_SHARD::equals));
      restart(2);
      Awaitility.await().atMost(KeeperFixture.TIMEOUT).until(() -> keepers.get(2).state() == KeeperState.HOLDS_SHARD);
    }
  }

  @Test
  @Tag("slow")
  void unreachableKeeperIsRetriedBeforeNextPeriod() throws Exception {
    int port = keepers.get(2).port();
    keepers.get(2).close();
    try (var reconciler = newReconciler()) {
      reconciler.start(NEVER, Duration.ofMillis(20));
      Awaitility.await().atMost(KeeperFixture.TIMEOUT)
          .until(() -> states(reconciler).contains(KeeperState.UNREACHABLE));
      keepers.set(2, fixture.keeperAt(port));
      Awaitility.await().atMost(KeeperFixture.TIMEOUT).until(() -> keepers.get(2).state() == KeeperState.HOLDS_SHARD);
    }
  }

  @Test
  void keeperBeyondTheShareCountGetsNoShard() throws Exception {
    keepers.addAll(fixture.keepers(1));
    client = fixture.client(fixture.nexus(), KeeperFixture.addresses(keepers));
    try (var reconciler = newReconciler()) {
      assertThat(reconciler.distribute()).isTrue();
    }
    assertThat(client.fetchStates()).containsExactly(KeeperState.HOLDS_SHARD, KeeperState.HOLDS_SHARD,
        KeeperState.HOLDS_SHARD, KeeperState.EMPTY);
  }

  @Test
  void loopRedistributesShardsPeriodically() throws Exception {
    try (var reconciler = newReconciler(Duration.ofMillis(1))) {
      reconciler.start(Duration.ofMillis(20), NEVER);
      Awaitility.await().atMost(KeeperFixture.TIMEOUT).until(() -> evaluations.get() > 3);
      assertThat(states(reconciler)).containsOnly(KeeperState.HOLDS_SHARD);
    }
  }

  private ShardReconciler newReconciler() {
    return newReconciler(NEVER);
  }

  private ShardReconciler newReconciler(Duration redistributeInterval) {
    return new ShardReconciler(client, new ShardReconciler.Distribution(commitments, () -> {
      evaluations.incrementAndGet();
      return shareSet.shards(key);
    }), redistributeInterval);
  }

  private void restart(int position) throws Exception {
    int port = keepers.get(position).port();
    keepers.get(position).close();
    keepers.set(position, fixture.keeperAt(port));
  }

  private static List<KeeperState> states(ShardReconciler reconciler) {
    return reconciler.status().stream().map(KeeperReport::state).toList();
  }
}
