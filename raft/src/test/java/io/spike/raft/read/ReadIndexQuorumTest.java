package io.spike.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReadIndexQuorumTest {

  private static final long TERM = 7;
  private static final long APPLIED = 42;
  private static final Set<String> THREE = Set.of("a", "b", "c");

  /** Stretches all timers by this factor, so that a busy machine does not affect the results. */
  private static final int TIMER_SCALE = 40;

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1) {
    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      return super.schedule(task, TIMER_SCALE * delay, unit);
    }
  };
  private final FakeGroup group = new FakeGroup();
  private final ConfirmedReads reads = new ConfirmedReads("a", group, () -> APPLIED, timer, timer);

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void followerRequestInCurrentTermNeedsNoExtraQuorumCheck() {
    assertThat(reads.confirm("b", TERM)).isCompletedWithValue(APPLIED);
    assertThat(group.contacted).isEmpty();
  }

  @Test
  void leaderPollsPeersUnlessItAndRequesterFormQuorum() throws Exception {
    for (long term : new long[]{TERM - 1, TERM + 1}) {
      assertRunsRound(() -> reads.confirm("b", term));
    }
    assertRunsRound(() -> reads.confirm("z", TERM));
    assertRunsRound(() -> reads.confirm("b.1", TERM));
    assertRunsRound(() -> reads.confirm("a", TERM));
    group.voters = new Voters(Set.of("a", "b", "c", "d", "e"), Set.of());
    assertRunsRound(() -> reads.confirm("b", TERM));
    group.voters = new Voters(THREE, Set.of("a", "c", "d"));
    assertRunsRound(() -> reads.confirm("b", TERM));
  }

  @Test
  void nonLeaderRejectsReadIndexRequest() {
    group.leads = false;
    assertThatThrownBy(() -> reads.confirm("b", TERM).get(20, TimeUnit.SECONDS)).cause()
        .isInstanceOfSatisfying(UnavailableException.class,
            failure -> assertThat(failure.reason()).isEqualTo(Reason.NOT_LEADER));
  }

  @Test
  void peerThatConfirmedPreviousReadIsContactedFirst() throws Exception {
    group.silent.add("c");
    assertThat(runRound()).containsExactlyInAnyOrder("b", "c");
    assertThat(runRound()).containsExactly("b");
    group.silent.clear();
    group.silent.add("b");
    assertThat(runRound()).containsExactly("b", "c");
    assertThat(runRound()).containsExactly("c");
  }

  @Test
  void peerThatRespondedLateIsNotContactedFirst() throws Exception {
    CompletableFuture<Long> late = new CompletableFuture<>();
    group.responses.put("c", late);
    assertThat(runRound()).containsExactlyInAnyOrder("b", "c");
    late.complete(TERM);
    assertThat(runRound()).containsExactly("b");
  }

  @Test
  void failureOfPreferredPeerFallsBackToOtherPeerImmediately() throws Exception {
    group.silent.add("c");
    runRound();
    group.silent.clear();
    for (CompletableFuture<Long> unusable : List.of(CompletableFuture.<Long>failedFuture(new IOException("gone")),
        CompletableFuture.completedFuture(TERM - 1))) {
      group.responses.put("b", unusable);
      group.contacted.clear();
      CompletableFuture<Long> read = reads.confirm();
      assertThat(group.contacted).as("before any timer").containsExactly("b", "c");
      assertThat(read.get(20, TimeUnit.SECONDS)).isEqualTo(APPLIED);
      group.responses.clear();
      group.silent.add("c");
      runRound();
      runRound();
      group.silent.clear();
    }
  }

  @Test
  void failureToStartQuorumCheckDoesNotBlockLaterReads() throws Exception {
    for (Runnable fault : List.<Runnable>of(() -> group.brokenVoters = true, () -> group.brokenLeads = true)) {
      fault.run();
      assertThatThrownBy(() -> reads.confirm().get(20, TimeUnit.SECONDS)).cause()
          .isInstanceOf(UnavailableException.class);
      group.brokenVoters = false;
      group.brokenLeads = false;
      assertThat(runRound()).isNotEmpty();
    }
  }

  @Test
  void failedRequestToLeaderDoesNotBlockLaterFollowerReads() throws Exception {
    AtomicBoolean broken = new AtomicBoolean(true);
    FollowerReads follower = new FollowerReads(_ -> {
      if (broken.get()) {
        throw new IllegalStateException("closed");
      }
      return CompletableFuture.completedFuture(APPLIED);
    }, timer);
    assertThatThrownBy(() -> follower.readIndex().get(20, TimeUnit.SECONDS)).cause()
        .isInstanceOf(UnavailableException.class);
    broken.set(false);
    assertThat(follower.readIndex().get(20, TimeUnit.SECONDS)).isEqualTo(APPLIED);
  }

  @Test
  void leaderOfFiveVotersAlwaysContactsAllPeers() throws Exception {
    group.voters = new Voters(Set.of("a", "b", "c", "d", "e"), Set.of());
    for (int round = 0; round < 3; round++) {
      assertThat(runRound()).hasSize(4);
    }
  }

  /** Runs one round and returns the contacted peers in order. */
  private List<String> runRound() throws Exception {
    group.contacted.clear();
    assertThat(reads.confirm().get(20, TimeUnit.SECONDS)).isEqualTo(APPLIED);
    return List.copyOf(group.contacted);
  }

  private void assertRunsRound(Supplier<CompletableFuture<Long>> read) throws Exception {
    group.contacted.clear();
    assertThat(read.get().get(20, TimeUnit.SECONDS)).isEqualTo(APPLIED);
    assertThat(group.contacted).isNotEmpty();
  }

  private static final class FakeGroup implements ConfirmedReads.Group {

    private final Queue<String> contacted = new ConcurrentLinkedQueue<>();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();
    private final Map<String, CompletableFuture<Long>> responses = new ConcurrentHashMap<>();
    private volatile Voters voters = new Voters(THREE, Set.of());
    private volatile boolean leads = true;
    private volatile boolean brokenLeads;
    private volatile boolean brokenVoters;

    @Override
    public boolean isReadyLeader() {
      if (brokenLeads) {
        throw new IllegalStateException("closed");
      }
      return leads;
    }

    @Override
    public long term() {
      return TERM;
    }

    @Override
    public Voters voters() {
      if (brokenVoters) {
        throw new IllegalStateException("closed");
      }
      return voters;
    }

    @Override
    public CompletableFuture<Long> fetchPeerTerm(String peer, Duration timeout) {
      contacted.add(peer);
      CompletableFuture<Long> response = responses.get(peer);
      if (response != null) {
        return response;
      }
      return silent.contains(peer)
          ? new CompletableFuture<>()
          : CompletableFuture.completedFuture(TERM);
    }
  }
}
