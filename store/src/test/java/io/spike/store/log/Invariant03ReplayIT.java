package io.spike.store.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.ScrubRange;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.proto.Batch;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apply is a pure function of state and entry. */
@Tag("faults")
class Invariant03ReplayIT {

  @TempDir
  Path directory;

  /** A sealed replica that gets the same proposals and timestamps in any batching reaches the same state root. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("core")
  void sameProposalsInAnyBatchingProduceSameStateHash(long seed) throws IOException {
    Random random = new Random(seed);
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"));
        EventStore sealed = EventStore.open(directory.resolve("sealed"))) {
      history(live, random);
      long index = 0;
      for (StoreFixture.Applied applied : live.raftLog) {
        Batch batch = Batch.parseFrom(applied.batch());
        List<byte[]> proposals = new ArrayList<>();
        batch.getProposalsList().forEach(p -> proposals.add(p.toByteArray()));
        while (!proposals.isEmpty()) {
          List<byte[]> some = proposals.subList(0, 1 + random.nextInt(proposals.size()));
          sealed.replica().apply(new RaftPosition(2, index++), BatchFrame.encode(batch.getStamp(), some));
          some.clear();
        }
      }
      assertThat(sealed.state().root()).isEqualTo(live.store.state().root());
      assertThat(sealed.state().position()).isEqualTo(live.store.state().position());
      live.unseal(sealed);
      assertThat(sealed.secrets().paths("", sealed.state()))
          .isEqualTo(live.store.secrets().paths("", live.store.state()));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void replayWithoutEncryptedPayloadsReproducesStateHash(long seed) throws IOException {
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"))) {
      history(live, new Random(seed));
      LogState state = live.store.state();
      LogState replayed = EventLogReplay.replay(live.store.log(), state.sequence(), directory.resolve("scratch"));
      assertThat(replayed.root()).isEqualTo(state.root());
      assertThat(replayed.logTime()).isEqualTo(state.logTime());
      assertThat(replayed.tenants()).isEqualTo(state.tenants());
    }
  }

  @Test
  void sealsAndOperatorActionsReplayToSameState() throws IOException {
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"))) {
      live.put(0, "a", "{}");
      live.accept(live.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE));
      long sealed = live.accept(live.store.controlProposals().seal(StoreFixture.ALICE)).sequence();
      LogState atSeal = live.store.state();
      try (SecretBytes key = SecretBytes.copyOf(live.rootKey())) {
        live.accept(live.store.controlProposals().unseal(key, StoreFixture.ALICE, KeySource.KEEPERS, ""));
      }
      live.unseal(live.store);
      live.put(0, "a", "{}");
      LogState state = live.store.state();
      LogState then = EventLogReplay.replay(live.store.log(), sealed, directory.resolve("scratch-then"));
      LogState now = EventLogReplay.replay(live.store.log(), state.sequence(), directory.resolve("scratch-now"));
      assertThat(then.digest()).isEqualTo(atSeal.digest());
      assertThat(now.digest()).isEqualTo(state.digest());
      assertThat(then.cluster()).extracting(Cluster::sealed, Cluster::recoveryShardsEpoch).containsExactly(true, 1);
      assertThat(now.cluster()).extracting(Cluster::sealed, Cluster::recoveryShardsEpoch).containsExactly(false, 1);
    }
  }

  @Test
  void reopeningAfterEveryEntryGivesSameState() throws IOException {
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"))) {
      history(live, new Random(7));
      Path again = directory.resolve("again");
      for (StoreFixture.Applied applied : live.raftLog) {
        try (EventStore store = EventStore.open(again)) {
          store.replica().apply(applied.at(), applied.batch());
        }
      }
      try (EventStore store = EventStore.open(again)) {
        assertThat(store.state().root()).isEqualTo(live.store.state().root());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13})
  void corruptedProposalsAreAppliedIdenticallyOnAllReplicas(long seed) throws IOException {
    Random random = new Random(seed);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("live"));
        EventStore sealed = EventStore.open(directory.resolve("sealed"))) {
      f.put(0, "a", "{}");
      LogPosition before = f.store.state().position();
      for (int i = 0; i < 2000; i++) {
        byte[] proposal = f.encrypt(0, "r" + i, StoreFixture.write("a", "{}"));
        int flips = 1 + random.nextInt(3);
        for (int n = 0; n < flips; n++) {
          // Corrupt only the envelope, IDs and kinds: a ciphertext with a flipped bit is still well-formed.
          proposal[random.nextInt(20)] ^= (byte) (1 << random.nextInt(8));
        }
        if (random.nextInt(4) == 0) {
          random.nextBytes(proposal);
        }
        f.applyBatch(random.nextInt(10) == 0 ? proposal : BatchFrame.encode(f.clock, List.of(proposal)));
      }
      assertThat(f.store.state().position().sequence()).isGreaterThanOrEqualTo(before.sequence());
      for (StoreFixture.Applied applied : f.raftLog) {
        sealed.replica().apply(applied.at(), applied.batch());
      }
      assertThat(sealed.state().digest()).isEqualTo(f.store.state().digest());
      f.put(0, "a", "{\"still\":\"alive\"}");
      assertThat(f.value(0, "a", 0)).isEqualTo("{\"still\":\"alive\"}");
    }
  }

  private static void history(StoreFixture f, Random random) {
    int pepsi = f.createTenant("pepsi");
    for (int i = 0; i < 60; i++) {
      List<byte[]> proposals = new ArrayList<>();
      for (int n = 1 + random.nextInt(5); n > 0; n--) {
        String path = "p" + random.nextInt(6);
        Mutation mutation = switch (random.nextInt(9)) {
          case 8 -> new TenantMutation.RotateCipherKey(pepsi, "pepsi",
              Objects.requireNonNull(f.store.state().tenants().get(pepsi)).cipherEpoch() + 1);
          case 7 ->
            Mutation.of("imported/" + path, new SecretCommand.ImportSecret(1 + i / 4, 1 + i, 1, 3),
                "{}".getBytes(UTF_8));
          case 6 -> new TenantMutation.ImportCipherKey(pepsi, "pepsi", Crypto.random(32));
          case 3 -> Mutation.of(path, new SecretCommand.DestroyVersions(List.of((long) random.nextInt(4))));
          case 0 -> Mutation.of(path, new SecretCommand.DeleteVersions(List.of((long) random.nextInt(4))));
          case 1 -> Mutation.of(path, new SecretCommand.UndeleteVersions(List.of((long) random.nextInt(4))));
          case 2 -> new DenialMutation(path, "read", new AuditEvent.AccessDenied("nexus-1", 1, f.clock, f.clock));
          default -> StoreFixture.write(path, "{\"i\":\"" + i + "\"}");
        };
        boolean isKeyChange = mutation instanceof TenantMutation;
        proposals.add(f.encrypt(isKeyChange || random.nextBoolean() ? 0 : pepsi, mutation));
      }
      if (random.nextInt(4) == 0) {
        proposals.add(proposals.getFirst());
      }
      if (random.nextInt(3) == 0) {
        proposals.add(random.nextInt(proposals.size()), f.store.controlProposals().requestStateComparison(
            random.nextBoolean() ? Optional.empty() : Optional.of(ScrubRange.first(1 + random.nextInt(1000)))));
      }
      if (random.nextInt(4) == 0) {
        proposals
            .add(f.store.accessRecords().buildProposal(random.nextBoolean() ? 0 : pepsi, StoreFixture.ALICE, "nexus-1",
                1 + i / 20, 1 + random.nextInt(30), List.of(new byte[1], new byte[2])));
      }
      f.apply(proposals.toArray(byte[][]::new));
      if (random.nextInt(10) == 0) {
        f.clock += 8L * 60 * 1_000_000_000;
      }
    }
  }
}
