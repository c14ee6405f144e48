package io.spike.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.model.Voters;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConfirmedReadsTest implements ConfirmedReads.Group {

  private static final long COMMIT_INDEX = 7;

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final CompletableFuture<Long> peerTerm = new CompletableFuture<>();
  private final ConfirmedReads reads = new ConfirmedReads("a", this, () -> COMMIT_INDEX, Runnable::run, timer);

  @Test
  void leadersOwnPauseDoesNotFailReads() throws Exception {
    CompletableFuture<Long> read = timer.submit(() -> {
      CompletableFuture<Long> started = reads.confirm();
      // As after a garbage collection, overdue timers run before the response is taken from the socket.
      Thread.sleep(ConfirmedReads.ROUND_TIMEOUT.plusMillis(10));
      timer.execute(() -> peerTerm.complete(term()));
      return started;
    }).get();

    assertThat(read.get(30, TimeUnit.SECONDS)).isEqualTo(COMMIT_INDEX);
  }

  @Test
  void silentPeersFailReads() {
    assertThatThrownBy(() -> reads.confirm().get(30, TimeUnit.SECONDS))
        .hasMessageContaining("a quorum of nodes did not respond");
  }

  @Override
  public boolean isReadyLeader() {
    return true;
  }

  @Override
  public long term() {
    return 1;
  }

  @Override
  public Voters voters() {
    return new Voters(Set.of("a", "b", "c"), Set.of());
  }

  @Override
  public CompletableFuture<Long> fetchPeerTerm(String peer, Duration timeout) {
    return peerTerm;
  }
}
