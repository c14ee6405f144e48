package io.spike.store.log;

import static io.spike.store.testing.StoreFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request takes effect once, however often and by whichever route its proposal reaches the log. */
class Invariant04ExactlyOnceTest {

  private static final long MINUTE = 60L * 1_000_000_000;

  @TempDir
  Path directory;

  @Test
  void retryReturnsOriginalOutcome() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Outcome.Accepted first = f.accept(f.encrypt(0, "r", write("a", "{\"k\":\"v\"}")));
      LogPosition after = f.store.state().position();
      // Encrypted again, as another node would after a lost response: same mutation, new salt and nonce.
      Outcome.Accepted second = f.accept(f.encrypt(0, "r", write("a", "{\"k\":\"v\"}")));
      assertThat(second).isEqualTo(
          new Outcome.Accepted(first.clusterEpoch(), first.sequence(), first.logTime(), first.versions(), true));
      assertThat(f.store.state().position()).isEqualTo(after);
    }
  }

  @Test
  void duplicateInOneBatchAppliesOnce() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] proposal = f.encrypt(0, "r", write("a", "{}"));
      List<Outcome> outcomes = f.apply(proposal, proposal);
      assertThat(((Outcome.Accepted) outcomes.get(1)).duplicate()).isTrue();
      assertThat(f.store.secrets().find(0, "a").orElseThrow().highest()).isEqualTo(1);
    }
  }

  @Test
  void reusedRequestIdWithDifferentMutationIsRejected() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.accept(f.encrypt(0, "r", write("a", "{\"k\":\"v\"}")));
      for (Mutation other : List.of(write("a", "{\"k\":\"w\"}"), write("b", "{\"k\":\"v\"}"),
          Mutation.of("a", new SecretCommand.DeleteVersions(List.of())))) {
        assertThat(refusal(f.apply(f.encrypt(0, "r", other)).getFirst())).isEqualTo(new Refusal.RequestReused());
      }
    }
  }

  /** A caller cannot use up another caller's IDs. */
  @Test
  void requestIdsAreScopedToCaller() {
    Caller bob = new Caller("spiffe://spike.ist/workload/bob", "policy p version 1", "127.0.0.1");
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Outcome.Accepted first = f.accept(f.encrypt(0, "r", write("a", "{\"k\":\"v\"}")));
      byte[] same = f.store.requestProposals().encrypt(0, bob, "r", f.clock + MINUTE, f.store.state(),
          List.of(write("a", "{\"k\":\"v\"}")));
      Outcome.Accepted second = f.accept(same);
      assertThat(second.duplicate()).isFalse();
      assertThat(second.sequence()).isGreaterThan(first.sequence());
      assertThat(f.accept(f.encrypt(0, "r", write("a", "{\"k\":\"v\"}"))).sequence()).isEqualTo(first.sequence());
      byte[] other = f.store.requestProposals().encrypt(0, bob, "r", f.clock + MINUTE, f.store.state(),
          List.of(write("a", "{}")));
      assertThat(refusal(f.apply(other).getFirst())).isEqualTo(new Refusal.RequestReused());
    }
  }

  @Test
  void rejectedRequestCanBeRetried() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Mutation delete = Mutation.of("a", new SecretCommand.DeleteVersions(List.of()));
      assertThat(refusal(f.apply(f.encrypt(0, "r", delete)).getFirst())).isEqualTo(new Refusal.SecretUnknown());
      f.put(0, "a", "{}");
      f.accept(f.encrypt(0, "r", delete));
    }
  }

  @Test
  void deduplicationSurvivesSnapshotInstall() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        EventStore other = EventStore.open(directory.resolve("b"))) {
      byte[] proposal = f.encrypt(0, "r", write("a", "{}"));
      f.accept(proposal);
      f.store.replica().copyTo(directory.resolve("copy"));
      other.replica().replaceWith(directory.resolve("copy"));
      byte[] reply = other.replica().apply(new Replica.RaftPosition(1, 100),
          BatchFrame.encode(f.clock, List.of(proposal)));
      assertThat(((Outcome.Accepted) Outcome.decode(BatchFrame.decodeOutcomes(reply).getFirst())).duplicate()).isTrue();
    }
  }

  @Test
  void expiredAndFutureDatedProposalsAreRejected() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] late = f.encrypt(0, "late", write("a", "{}"));
      f.clock += 5 * MINUTE + 1;
      assertThat(refusal(f.apply(late).getFirst())).isEqualTo(new Refusal.Expired());

      byte[] early = f.encrypt(0, "early", write("a", "{}"));
      f.clock -= 6 * MINUTE;
      assertThat(refusal(f.apply(early).getFirst())).isEqualTo(new Refusal.TooEarly());
    }
  }

  @Test
  void writeAfterTenIdleMinutesIsAccepted() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "a", "{}");
      f.clock += 10 * MINUTE;
      f.put(0, "a", "{}");
    }
  }

  @Test
  void deduplicationRecordsExpireInBatchesOf64() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long first = f.store.state().sequence() + 1;
      for (int i = 0; i < 100; i++) {
        f.accept(f.encrypt(0, "old-" + i, write("s" + i, "{}")));
      }
      f.clock += 21 * MINUTE;
      f.accept(f.encrypt(0, "one", write("a", "{}")));
      assertThat(f.store.log().payload(first + 63, PayloadType.REQUEST)).isEmpty();
      assertThat(f.store.log().payload(first + 64, PayloadType.REQUEST)).isPresent();
      assertThat(f.store.log().payload(first, PayloadType.DESCRIPTOR)).isPresent();
      f.accept(f.encrypt(0, "two", write("a", "{}")));
      assertThat(f.store.log().payload(first + 99, PayloadType.REQUEST)).isEmpty();
      assertThat(f.store.log().payload(first + 100, PayloadType.REQUEST)).isPresent();
      // An expired ID can be reused, because no earlier proposal with it is still valid.
      assertThat(f.accept(f.encrypt(0, "old-0", write("other", "{}"))).duplicate()).isFalse();
    }
  }

  @Test
  void rejectedProposalDoesNotExpireDeduplicationRecords() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long first = f.store.state().sequence() + 1;
      f.accept(f.encrypt(0, "old", write("s", "{}")));
      f.clock += 21 * MINUTE;
      byte[] refused = f.encrypt(0, "mixed", write("a", "{}"),
          Mutation.of("missing", new SecretCommand.DeleteVersions(List.of())));
      f.apply(refused);
      assertThat(f.store.log().payload(first, PayloadType.REQUEST)).isPresent();
      f.put(0, "a", "{}");
      assertThat(f.store.log().payload(first, PayloadType.REQUEST)).isEmpty();
    }
  }

  @Test
  void entryTimestampsIncreaseEvenIfClockGoesBack() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "a", "{}");
      long before = f.store.state().logTime();
      f.clock -= 2 * MINUTE;
      byte[] one = f.encrypt(0, "one", write("a", "{}"));
      byte[] two = f.encrypt(0, "two", write("a", "{}"));
      f.apply(one, two);
      assertThat(f.store.state().logTime()).isEqualTo(before + 2);
    }
  }

  private static Refusal refusal(Outcome outcome) {
    return ((Outcome.Refused) outcome).refusal();
  }
}
