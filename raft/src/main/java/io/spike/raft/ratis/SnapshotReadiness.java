package io.spike.raft.ratis;

import java.time.Duration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Waits until a follower can safely install a snapshot.
 *
 * <p>An installation in Ratis 3.3.0 discards the queued log writes without completing them. Each append waits for the
 * previous one, so the follower would never append again, while it keeps answering heartbeats. Ratis also loses an
 * installation that begins before the previous one has ended.
 */
final class SnapshotReadiness {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  /** An append that threw counts as outstanding permanently, so a log that stays idle for this many polls is enough. */
  private static final int IDLE_POLLS = 200;

  private SnapshotReadiness() {}

  /** Call it after the leader's notification, from which on Ratis accepts no further append. */
  static void await(RaftServer.Division division) throws InterruptedException {
    int idlePolls = 0;
    while (true) {
      boolean isAppending = division.getInfo().getRoleInfoProto().getFollowerInfo().getOutstandingOp() > 0;
      idlePolls = isIdle(division, isAppending) ? idlePolls + 1 : 0;
      if (idlePolls >= (isAppending ? IDLE_POLLS : 1)) {
        return;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static boolean isIdle(RaftServer.Division division, boolean isAppending) {
    RaftLog log = division.getRaftLog();
    TermIndex last = log.getLastEntryTermIndex();
    long flushed = log.getFlushIndex();
    // An installation lowers the flush index to its own, even if the log still has a former leader's later entries.
    boolean isWritten = last == null || flushed >= last.getIndex()
        || (!isAppending && flushed == log.getSnapshotIndex());
    return isWritten
        && division.getStateMachine().getLifeCycleState() == LifeCycle.State.RUNNING;
  }
}
