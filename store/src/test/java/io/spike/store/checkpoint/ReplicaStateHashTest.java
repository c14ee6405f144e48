package io.spike.store.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.EventStore;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.ScrubRange;
import io.spike.store.log.ComparisonPoint;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.StoreSnapshot;
import io.spike.store.log.LogState;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** State roots in the log: when they are accepted, what they contain, and where nodes compare them. */
class ReplicaStateHashTest {

  private static final Refusal NOT_DUE = new Refusal.StateRootNotDue();
  private static final Optional<ScrubRange> NONE = Optional.empty();
  private static final Optional<ScrubRange> ALL = Optional.of(ScrubRange.first(1 << 20));

  @TempDir
  Path directory;

  @Test
  void recordedHashCoversEarlierEntriesEvenWhenSealed() {
    try (StoreFixture f = fixture()) {
      f.store.sealManager().seal();
      LogState before = f.store.state();
      long sequence = f.accept(f.store.controlProposals().requestStateComparison(ALL)).sequence();
      Entry entry = f.store.log().entry(sequence).orElseThrow();
      assertThat(entry.event()).isInstanceOfSatisfying(LogEvent.StateRootRecorded.class, event -> {
        assertThat(event.sequence()).isEqualTo(before.sequence()).isEqualTo(sequence - 1);
        assertThat(event.root()).isEqualTo(before.root());
        assertThat(event.scrub().orElseThrow().isFirst()).isTrue();
      });
      assertThat(entry.header().payloads()).isEmpty();
      assertThat(entry.header().actor()).isEqualTo(BlindedName.NONE);
      assertThat(entry.header().previousSequence()).isZero();
      assertThat(f.store.log().stateRootHead().lastSequence()).isEqualTo(sequence);
    }
  }

  @Test
  void recordingHashNeedsMinimumIntervalAndNewWrite() {
    try (StoreFixture f = fixture()) {
      long first = f.accept(f.store.controlProposals().requestStateComparison(NONE)).sequence();
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS;
      assertThat(refused(f, NONE)).describedAs("no new entry").isEqualTo(NOT_DUE);
      f.accept(f.store.controlProposals().checkpoint(StoreFixture.ALICE));
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS;
      assertThat(refused(f, NONE)).describedAs("only a new checkpoint").isEqualTo(NOT_DUE);
      f.put(0, "a", "{}");
      long second = f.accept(f.store.controlProposals().requestStateComparison(NONE)).sequence();
      assertThat(f.store.log().entry(second).orElseThrow().header().previousSequence()).isEqualTo(first);
      f.put(0, "a", "{}");
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS / 2;
      assertThat(refused(f, NONE)).describedAs("half a second later").isEqualTo(NOT_DUE);
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS / 2;
      f.accept(f.store.controlProposals().requestStateComparison(NONE));
    }
  }

  @Test
  void diskScrubIsRecordedWithoutNewWritesAndTracksProgress() {
    try (StoreFixture f = fixture()) {
      f.accept(f.store.controlProposals().requestStateComparison(NONE));
      assertThat(f.store.log().stateRootHead().scrubRange()).isEmpty();
      assertThat(refused(f, ALL)).describedAs("before the interval has passed").isEqualTo(NOT_DUE);
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS;
      long began = f.accept(f.store.controlProposals().requestStateComparison(ALL)).logTime();
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS;
      ScrubRange second = new ScrubRange(3, new byte[]{7}, 99);
      f.accept(f.store.controlProposals().requestStateComparison(Optional.of(second)));
      f.put(0, "a", "{}");
      f.clock += StateRootDecider.MIN_INTERVAL_NANOS;
      long last = f.accept(f.store.controlProposals().requestStateComparison(NONE)).logTime();
      StateRootHead head = f.store.log().stateRootHead();
      assertThat(head.scrubStartTime()).isEqualTo(began);
      assertThat(head.time()).isEqualTo(last);
      assertThat(head.scrubRange().orElseThrow()).usingRecursiveComparison().isEqualTo(second);
    }
  }

  @Test
  void recordedHashAloneDoesNotPermitNewSignedCheckpoint() {
    try (StoreFixture f = fixture()) {
      f.accept(f.store.controlProposals().checkpoint(StoreFixture.ALICE));
      f.clock += 2 * StateRootDecider.MIN_INTERVAL_NANOS;
      f.accept(f.store.controlProposals().requestStateComparison(NONE));
      f.clock += 2 * StateRootDecider.MIN_INTERVAL_NANOS;
      Outcome outcome = f.apply(f.store.controlProposals().checkpoint(StoreFixture.ALICE)).getFirst();
      assertThat(((Outcome.Refused) outcome).refusal()).isEqualTo(new Refusal.CheckpointNotDue());
    }
  }

  @Test
  void malformedStateHashCommandIsRejected() {
    try (StoreFixture f = fixture()) {
      byte[] before = f.store.state().root();
      Command command = new LogCommand.RecordStateRoot(NONE);
      assertThat(outcome(f, proposal(0, command, BlindedName.NONE))).isEqualTo(new Refusal.Malformed());
      assertThat(outcome(f, proposal(1, command, StateRootHead.STREAM))).isEqualTo(new Refusal.Malformed());
      for (byte[] range : List.of(new byte[]{8, 7}, new byte[]{8, 1}, new byte[]{24, 5}, new byte[]{18, 1, 1})) {
        assertThat(outcome(f, withBody(f, range))).isEqualTo(new Refusal.Malformed());
      }
      assertThat(f.store.state().root()).isEqualTo(before);
      f.accept(proposal(0, command, StateRootHead.STREAM));
      assertThatThrownBy(() -> new ScrubRange(7, new byte[0], 1)).isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> new ScrubRange(1, new byte[65], 1)).isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> new ScrubRange(1, new byte[0], 0)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void logReplayFailsIfRecordedHashDiffers() throws IOException {
    long end;
    try (StoreFixture f = fixture()) {
      f.accept(f.store.controlProposals().requestStateComparison(NONE));
      end = f.store.state().sequence();
      assertThat(EventLogReplay.replay(f.store.log(), end, directory.resolve("right")).root())
          .isEqualTo(f.store.state().root());
    }
    try (Database database = Database.open(directory.resolve("live"))) {
      byte[] key = ByteBuffer.allocate(8).putLong(3).array();
      byte[] stored = java.util.Objects.requireNonNull(database.get(Family.ENTRIES, key));
      stored[60] ^= 1;
      database.write(List.of(Change.put(Family.ENTRIES, key, stored)));
    }
    try (EventStore store = EventStore.open(directory.resolve("live"))) {
      assertThatThrownBy(() -> EventLogReplay.replay(store.log(), end, directory.resolve("wrong")))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("records a state root for sequence " + (end - 1));
    }
  }

  // ---- comparison points

  @Test
  void replicasCompareHashesAtSameRaftIndexes() throws IOException {
    List<ComparisonPoint> live = new ArrayList<>();
    List<ComparisonPoint> copy = new ArrayList<>();
    try (StoreFixture f = fixture(); EventStore other = EventStore.open(directory.resolve("other"))) {
      f.store.log().setComparisonListener(live::add);
      other.log().setComparisonListener(copy::add);
      f.apply(f.store.controlProposals().requestStateComparison(NONE), f.encrypt(0, StoreFixture.write("b", "{}")));
      f.apply(f.store.controlProposals().requestStateComparison(NONE));
      f.put(0, "c", "{}");
      for (StoreFixture.Applied applied : f.raftLog) {
        other.replica().apply(applied.at(), applied.batch());
      }
      assertThat(live).hasSize(2);
      assertThat(copy).hasSize(2);
      for (int i = 0; i < 2; i++) {
        assertThat(copy.get(i).state().raftPosition()).isEqualTo(live.get(i).state().raftPosition());
        assertThat(copy.get(i).state().digest()).isEqualTo(live.get(i).state().digest());
        assertThat(copy.get(i).snapshot()).isEmpty();
      }
    }
  }

  @Test
  void memoryCorruptionChangesHash() throws IOException {
    try (StoreFixture f = fixture()) {
      byte[] intact = f.store.state().digest();
      f.store.state().root()[5] ^= 1;
      assertThat(f.store.state().digest()).isNotEqualTo(intact);
      f.store.state().root()[5] ^= 1;
      assertThat(f.store.state().digest()).isEqualTo(intact);
      java.util.Objects.requireNonNull(f.store.state().cluster()).keyCheck()[0] ^= 1;
      assertThat(f.store.state().digest()).isNotEqualTo(intact);
    }
    try (EventStore store = EventStore.open(directory.resolve("live"))) {
      assertThat(store.state().cluster()).isNotNull();
    }
  }

  @Test
  void onlyOneScrubSnapshotIsOpenAndClosingStoreReleasesIt() throws IOException {
    List<ComparisonPoint> points = new ArrayList<>();
    StoreSnapshot last;
    try (StoreFixture f = fixture()) {
      f.store.sealManager().seal();
      f.store.log().setComparisonListener(points::add);
      f.apply(f.store.controlProposals().requestStateComparison(ALL));
      f.apply(f.store.controlProposals().requestStateComparison(ALL));
      StoreSnapshot first = points.getFirst().snapshot().orElseThrow();
      assertThat(points.get(1).snapshot()).describedAs("one is open").isEmpty();
      first.close();
      first.close();
      f.apply(f.store.controlProposals().requestStateComparison(ALL));
      StoreSnapshot second = points.get(2).snapshot().orElseThrow();
      RaftPosition covered = f.store.replica().copyTo(directory.resolve("snapshot"));
      f.store.replica().replaceWith(directory.resolve("snapshot"));
      assertThat(f.store.state().raftPosition()).isEqualTo(covered);
      assertThat(second.isOpen()).isFalse();
      assertThatThrownBy(() -> second.scan(Family.HEADS, new byte[0], (_, _) -> true))
          .isInstanceOf(IllegalStateException.class);
      f.apply(f.store.controlProposals().requestStateComparison(ALL));
      last = points.get(3).snapshot().orElseThrow();
    }
    assertThat(last.isOpen()).isFalse();
  }

  // ---- helpers

  private StoreFixture fixture() {
    StoreFixture f = StoreFixture.initialized(directory.resolve("live"));
    f.put(0, "a", "{}");
    return f;
  }

  private static byte[] proposal(int tenant, Command command, BlindedName stream) {
    return new Proposal(tenant, BlindedName.NONE, BlindedName.NONE, 0, 0, 0, 1,
        List.of(new EncryptedCommand(command, stream, 0, List.of(), List.of()))).encode();
  }

  /** A valid proposal whose command body is replaced with these bytes. */
  private static byte[] withBody(StoreFixture f, byte[] body) {
    try {
      var proposal = io.spike.store.proto.Proposal.parseFrom(f.store.controlProposals().requestStateComparison(NONE))
          .toBuilder();
      proposal.getCommandsBuilder(0).setRecordStateRoot(io.spike.store.proto.RecordStateRoot.parseFrom(body));
      return proposal.build().toByteArray();
    } catch (com.google.protobuf.InvalidProtocolBufferException e) {
      // Not valid protobuf, so it is rejected as a proposal too.
      return body;
    }
  }

  private static Refusal refused(StoreFixture f, Optional<ScrubRange> scrub) {
    return outcome(f, f.store.controlProposals().requestStateComparison(scrub));
  }

  private static Refusal outcome(StoreFixture f, byte[] proposal) {
    return ((Outcome.Refused) f.apply(proposal).getFirst()).refusal();
  }

  /** Builds the expected bytes by hand from docs/reference/verify.md. */
  @Test
  void encodingMatchesDocumentation() {
    try (StoreFixture f = fixture()) {
      byte[] root = f.store.state().root();
      long sequence = f.accept(f.store.controlProposals().requestStateComparison(NONE)).sequence();
      byte[] stored = f.store.log().entryBytes(sequence).orElseThrow();
      byte[] facts = ByteBuffer.allocate(4 + 8 + 32 + 1).putInt(41).putLong(sequence - 1).put(root).put((byte) 0)
          .array();
      assertThat(java.util.Arrays.copyOfRange(stored, stored.length - facts.length, stored.length)).isEqualTo(facts);
      assertThat(EntryCodec.encode(EntryCodec.decode(stored))).isEqualTo(stored);
    }
  }
}
