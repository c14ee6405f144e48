package io.spike.raft.ratis;

import io.spike.raft.history.HistoryHeader;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.history.LogEntries;
import io.spike.raft.peer.PeerName;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.DataQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the leader's log to one follower, with the ID of the leader's Raft log (its history) in every request and
 * three workarounds for Ratis 3.3.0.
 *
 * <p>Ratis sends the commit index only with the next entry or heartbeat, so a follower applies the last write of a burst up to a
 * heartbeat interval late, and its reads, forwarded writes and watches wait that long. This appender sends it immediately if a
 * request is {@linkplain CommitDemand waiting} for it, and otherwise after a few milliseconds without a next entry.
 *
 * <p>A follower whose snapshot ends where the leader's log begins needs no other snapshot, and says so. Ratis keeps asking it to
 * install one, and sends it no entries until that part of the log is purged.
 *
 * <p>An appender fails if the entries that it reads are being purged. Ratis replaces it only for a member. A node that is being
 * added would become a voter that gets no entries, so its appender continues instead.
 */
final class FollowerAppender extends GrpcLogAppender {

  private static final Logger LOG = LoggerFactory.getLogger(FollowerAppender.class);
  private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long NOTICE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final CommitDemand commitDemand;
  private final LocalHistory history;
  /** Ratis creates new appenders for each leadership. */
  private final long term;
  private final Wakeup wakeup = new Wakeup();
  private final CommitDemand.Follower demand = new CommitDemand.Follower(wakeup::signal);
  /** This and the next field are used by the appender's thread only. */
  private long lastSentCommitIndex = RaftLog.INVALID_LOG_INDEX;
  /** When a delayed commit index must be sent, by {@link System#nanoTime}; null if none is delayed. */
  private @Nullable Long noticeDueNanos;

  FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower,
      CommitDemand commitDemand, LocalHistory history) {
    super(server, state, follower);
    this.commitDemand = commitDemand;
    this.history = history;
    this.term = server.getInfo().getCurrentTerm();
  }

  @Override
  public void run() throws IOException {
    String name = PeerName.of(getFollowerId()).name();
    commitDemand.add(name, demand);
    try {
      runUntilReplaceable();
    } finally {
      commitDemand.remove(name, demand);
    }
  }

  private void runUntilReplaceable() throws IOException {
    do {
      try {
        super.run();
        return;
      } catch (IOException | RuntimeException e) {
        if (!isRunning() || getServer().getRaftConf().getPeer(getFollowerId()) != null) {
          throw e;
        }
        LOG.warn("cannot replicate to the joining node {}, will retry: {}", getFollowerId(), e.toString());
        discardUnsentEntries();
        LockSupport.parkNanos(RETRY_DELAY_NANOS);
      }
    } while (isRunning());
  }

  /** Ratis builds no request while its private buffer has the entries of one that failed. */
  private void discardUnsentEntries() {
    try {
      Field buffer = LogAppenderBase.class.getDeclaredField("buffer");
      buffer.setAccessible(true);
      ((DataQueue<?>) buffer.get(this)).clear();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis has no appender buffer", e);
    }
  }

  /** Ratis calls this after each round, even one in which it asked for no request. */
  @Override
  public long getWaitTimeMs() {
    long known = Math.max(lastSentCommitIndex, getFollower().getCommitIndex());
    demand.onSent(known);
    if (known >= getRaftLog().getLastCommittedIndex()) {
      noticeDueNanos = null;
    }
    Long due = noticeDueNanos;
    return due == null
        ? super.getWaitTimeMs()
        : Math.min(super.getWaitTimeMs(), Math.max(0, TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime())) + 1);
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    AppendEntriesRequestProto request = nextRequest(callId, heartbeat);
    if (request == null) {
      return null;
    }
    try {
      return request.toBuilder()
          .setServerRequest(
              HistoryHeader.add(request.getServerRequest(),
                  history.historyForLeaderTerm(term, () -> LogEntries.hasData(getRaftLog()))))
          .build();
    } catch (IOException e) {
      throw new RaftLogIOException("cannot save this node's history", e);
    }
  }

  @Override
  public InstallSnapshotRequestProto newInstallSnapshotNotificationRequest(TermIndex firstAvailable) {
    InstallSnapshotRequestProto request = super.newInstallSnapshotNotificationRequest(firstAvailable);
    return request.toBuilder().setServerRequest(HistoryHeader.add(request.getServerRequest(), history.current()))
        .build();
  }

  private @Nullable AppendEntriesRequestProto nextRequest(long callId, boolean heartbeat) throws RaftLogIOException {
    // A follower commits only entries that it has, and ignores the commit index of a heartbeat that may overtake entries.
    long commit = Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
    boolean commitIndexDue = commit > Math.max(lastSentCommitIndex, getFollower().getCommitIndex())
        && !hasPendingDataRequests();
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (commitIndexDue) {
      if (request == null && canDelayNotice()) {
        return null;
      }
      // If this request is lost, the next regular heartbeat carries the commit index.
      lastSentCommitIndex = commit;
      request = request != null ? request : super.newAppendEntriesRequest(callId, true);
    }
    noticeDueNanos = null;
    return request;
  }

  private boolean canDelayNotice() {
    long now = System.nanoTime();
    long due = noticeDueNanos == null ? now + NOTICE_DELAY_NANOS : noticeDueNanos;
    noticeDueNanos = due;
    return due - now > 0 && !demand.isWaiting();
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return wakeup;
  }

  @Override
  public GrpcServicesImpl getServerRpc() {
    return getServer().getRaftServer().getServerRpc() instanceof ResolvingGrpcServices resolving
        ? resolving.unwrapped()
        : super.getServerRpc();
  }

  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    return super.shouldInstallSnapshot(hasSnapshot) && !canContinueFromItsSnapshot();
  }

  /** Whether the follower has reported the snapshot that precedes its next entry, and the leader still has that entry. */
  private boolean canContinueFromItsSnapshot() {
    FollowerInfo follower = getFollower();
    long next = follower.getNextIndex();
    return follower.hasAttemptedToInstallSnapshot() && follower.getSnapshotIndex() > 0
        && next == follower.getSnapshotIndex() + 1 && next == getRaftLog().getStartIndex();
  }

  /** Keeps a signal that arrives while the appender is busy. Ratis drops it, and the appender sleeps until the next heartbeat. */
  private static final class Wakeup extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    Wakeup() {
      super("appender");
    }

    @Override
    public void await() throws InterruptedException {
      signals.acquire();
      signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
      boolean signalled = signals.tryAcquire(time, unit);
      signals.drainPermits();
      return signalled;
    }

    @Override
    public void signal() {
      signals.release();
    }
  }
}
