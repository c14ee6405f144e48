package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShardCollectorTest {

  private KeeperFixture fixture;
  private List<URI> addresses;
  private KeeperClient client;
  private SecretBytes key;
  private List<Shard> shards;
  private ShareCommitments shareSet;

  @BeforeEach
  void start() throws Exception {
    fixture = new KeeperFixture();
    addresses = new ArrayList<>(KeeperFixture.addresses(fixture.keepers(3)));
    addresses.add(KeeperFixture.unusedAddress());
    client = fixture.client(fixture.nexus(), addresses);
    key = fixture.manage(Shamir.newKey(KeeperFixture.RANDOM));
    shards = Shamir.newShareSet(key, 2, 4, KeeperFixture.RANDOM).shards(key);
    shareSet = commitments(shards);
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  @Test
  void recoversKeyAndReportsKeeperStates() throws Exception {
    contribute(1, shards.get(0));
    contribute(3, shards.get(2));
    try (var collector = collector(List.of(shareSet)); var found = collector.collectOnce(this::isKey).orElseThrow()) {
      assertThat(isKey(found)).isTrue();
      assertThat(states(collector)).containsExactly(KeeperState.HOLDS_SHARD, KeeperState.EMPTY,
          KeeperState.HOLDS_SHARD, KeeperState.UNREACHABLE);
      assertThat(collector.status().keepers().get(3).detail()).contains("Keeper 4").contains("is unreachable");
    }
  }

  @Test
  void staleAndDuplicateShardsDoNotCount() throws Exception {
    var stale = Shamir.newShareSet(key, 2, 4, KeeperFixture.RANDOM).shards(key);
    contribute(1, stale.get(0));
    contribute(2, shards.get(1));
    contribute(3, shards.get(1));
    try (var collector = collector(List.of(shareSet))) {
      assertThat(collector.collectOnce(this::isKey)).isEmpty();
      assertThat(states(collector)).containsExactly(KeeperState.WRONG_SHARD, KeeperState.HOLDS_SHARD,
          KeeperState.HOLDS_SHARD, KeeperState.UNREACHABLE);
      assertThat(collector.status().keepers().getFirst().detail()).contains("Keeper 1").contains("root epoch 1");
      contribute(1, shards.get(0));
      assertThat(collector.collectOnce(this::isKey)).isPresent();
    }
  }

  @Test
  void keyIsRecoveredWhenKeepersHoldEachOthersShards() throws Exception {
    contribute(1, shards.get(2));
    contribute(2, shards.get(0));
    try (var collector = collector(List.of(shareSet))) {
      assertThat(collector.collectOnce(this::isKey)).isPresent();
    }
  }

  @Test
  void triesAllShardCombinationsIfShardsCannotBeVerifiedIndividually() throws Exception {
    contribute(1, new Shard(1, KeeperFixture.filled(5)));
    contribute(2, shards.get(1));
    contribute(3, shards.get(2));
    try (var collector = collector(List.of())) {
      assertThat(collector.collectOnce(_ -> false)).isEmpty();
      var found = collector.collectOnce(this::isKey);
      assertThat(found).isPresent();
      found.get().close();
    }
  }

  @Test
  void invalidScalarIsReportedAndSkipped() throws Exception {
    contribute(1, new Shard(1, KeeperFixture.filled(0xff)));
    contribute(2, shards.get(1));
    try (var collector = collector(List.of())) {
      assertThat(collector.collectOnce(_ -> true)).isEmpty();
      assertThat(states(collector).getFirst()).isEqualTo(KeeperState.WRONG_SHARD);
    }
  }

  @Test
  @Tag("slow")
  void collectedShardSurvivesKeeperOutage() throws Exception {
    var temporary = fixture.keeper();
    var two = List.of(KeeperFixture.address(temporary), addresses.get(1));
    var pair = fixture.client(fixture.nexus(), two);
    pair.contribute(1, shards.get(0).value(), false);
    try (var collector = new ShardCollector(pair, 2, () -> List.of(shareSet))) {
      assertThat(collector.collectOnce(this::isKey)).isEmpty();
      temporary.close();
      pair.contribute(2, shards.get(1).value(), false);
      assertThat(collector.collectOnce(this::isKey)).isPresent();
      assertThat(states(collector)).containsExactly(KeeperState.UNREACHABLE, KeeperState.HOLDS_SHARD);
    }
  }

  @Test
  void recoversOldOrNewRootKeyDuringRotation() throws Exception {
    var nextKey = fixture.manage(Shamir.newKey(KeeperFixture.RANDOM));
    var nextShareSet = fixture.manage(Shamir.newShareSet(nextKey, 2, 3, KeeperFixture.RANDOM));
    var nextShards = nextShareSet.shards(nextKey);
    var next = ShareCommitments.of(new byte[16], 2, 2, nextShards.stream().map(Shard::value).toList());
    try (var collector = collector(List.of(next, shareSet))) {
      client.contribute(1, shards.get(0).value(), 1, 0);
      client.contribute(1, nextShards.get(0).value(), 2, 1);
      client.contribute(2, shards.get(1).value(), 1, 0);
      assertThat(collector.collectOnce(this::isKey)).as("one new shard, two old ones").isPresent();
      client.contribute(2, nextShards.get(1).value(), 2, 0);
      assertThat(collector.collectOnce(candidate -> nextKey.use(candidate::matches))).as("two new ones").isPresent();
      assertThat(states(collector)).startsWith(KeeperState.HOLDS_SHARD, KeeperState.HOLDS_SHARD, KeeperState.EMPTY);
      client.contribute(1, shards.get(0).value(), false);
      assertThat(collector.collectOnce(_ -> true)).as("one of each").isEmpty();
    } finally {
      nextShards.forEach(Shard::close);
    }
  }

  @Test
  void collectRetriesUntilThresholdIsReached() throws Exception {
    try (var collector = collector(List.of(shareSet)); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var found = threads.submit(() -> collector.collect(this::isKey));
      Awaitility.await().atMost(KeeperFixture.TIMEOUT)
          .until(() -> collector.status().rounds() >= 1 && collector.status().nextRoundAt().isPresent());
      assertThat(found).isNotDone();
      contribute(1, shards.get(0));
      contribute(2, shards.get(1));
      collector.retryNow();
      assertThat(isKey(found.get(30, TimeUnit.SECONDS))).isTrue();
      assertThat(collector.status().nextRoundAt()).isEmpty();
    }
  }

  private ShardCollector collector(List<ShareCommitments> known) {
    return new ShardCollector(client, 2, () -> known);
  }

  private boolean isKey(SecretBytes candidate) {
    return key.use(candidate::matches);
  }

  private void contribute(int keeper, Shard shard) throws Exception {
    client.contribute(keeper, shard.value(), false);
  }

  private static List<KeeperState> states(ShardCollector collector) {
    return collector.status().keepers().stream().map(KeeperReport::state).toList();
  }

  static ShareCommitments commitments(List<Shard> shards) {
    return ShareCommitments.of(KeeperFixture.CLUSTER_ID, 1, 2, shards.stream().map(Shard::value).toList());
  }
}
