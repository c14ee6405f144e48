package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitDemandTest {

  private final AtomicLong commitIndex = new AtomicLong(5);
  private final AtomicInteger wakeups = new AtomicInteger();
  private final CommitDemand demand = new CommitDemand(commitIndex::get);
  private final CommitDemand.Follower second = new CommitDemand.Follower(wakeups::incrementAndGet);
  private final CommitDemand.Follower third = new CommitDemand.Follower(wakeups::incrementAndGet);

  @BeforeEach
  void addFollowers() {
    demand.add("node-2", second);
    demand.add("node-3", third);
    second.onSent(5);
    third.onSent(5);
  }

  @Test
  void forwardingFollowerWaitsUntilItWasSentTheCommitIndex() {
    CompletableFuture<String> write = demand.track("node-2", CompletableFuture::new);
    assertThat(second.isWaiting()).isTrue();
    assertThat(third.isWaiting()).isFalse();

    commitIndex.set(6);
    write.complete("written");
    assertThat(second.isWaiting()).isTrue();
    assertThat(wakeups).hasValue(1);

    second.onSent(6);
    assertThat(second.isWaiting()).isFalse();
  }

  @Test
  void readOnAnUpToDateFollowerWakesNoAppender() {
    assertThat(demand.track("node-2", () -> CompletableFuture.completedFuture(5))).isCompletedWithValue(5);
    assertThat(second.isWaiting()).isFalse();
    assertThat(wakeups).hasValue(0);
  }

  @Test
  void requestFromAnOlderVersionCountsForAllFollowers() {
    commitIndex.set(6);
    assertThat(demand.track(null, () -> CompletableFuture.completedFuture(6))).isCompletedWithValue(6);
    assertThat(second.isWaiting()).isTrue();
    assertThat(third.isWaiting()).isTrue();
  }
}
