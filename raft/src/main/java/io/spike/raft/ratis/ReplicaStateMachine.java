package io.spike.raft.ratis;

import io.spike.raft.history.LocalHistory;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.peer.PeerName;
import io.spike.raft.recovery.StoreDamage;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.raft.write.AppendMessage;
import io.spike.store.files.DamagedException;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis' state machine: applies committed entries to the {@link Replica} (this node's copy of the store), and takes and
 * installs its snapshots.
 *
 * <p>No exception escapes this class: anything that Ratis would treat as a refusal, or log and ignore, halts the
 * process instead. A write that the store refuses is a successful reply to Ratis. Applying an entry, taking a snapshot
 * and installing one hold {@code lock}, because Ratis calls {@link #pause} from another thread while an entry may be
 * being applied.
 */
public final class ReplicaStateMachine extends BaseStateMachine {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStateMachine.class);

  /** Listener for state machine events. Called with Ratis' locks held, so it must not block. */
  public interface Events {
    /** The replica has advanced. */
    void onApplied();

    boolean isLeader();

    void onLeadershipLost();

    /** A leader, possibly this node, became known; may be called repeatedly for the same leader. Must not block. */
    void onLeaderKnown(PeerName leader);

    /** The leader no longer has the entries we need: fetch a snapshot that covers all before {@code index}. */
    CompletableFuture<RaftPosition> fetchSnapshot(long index);

    /** The new members; a replacement appears under its predecessor's name. Must not block. */
    void onMembersChanged(Collection<Member> members);

    /** A fetched snapshot is in place, or the attempt ended. */
    void onSnapshotInstallEnded();

    /** Ratis shut down; the process must exit unless it requested that. */
    void onShutdown(boolean wholeServer);
  }

  private final Replica replica;
  private final LocalHistory history;
  private final SnapshotDirectory snapshots;
  private final RaftSettings settings;
  private final Path directory;
  private final Events events;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong bytesSinceSnapshot = new AtomicLong();
  private final AtomicLong snapshotsInstalled = new AtomicLong();
  /** Guarded by lock: a snapshot is about to replace the replica. */
  private boolean paused;
  /** Guarded by lock. */
  private boolean closed;
  private volatile boolean failed;
  private volatile long lastStartedIndex = RaftLog.INVALID_LOG_INDEX;
  /** Whether the lack of a leader has been reported. */
  private volatile boolean leaderless;

  public ReplicaStateMachine(Replica replica, LocalHistory history, SnapshotDirectory snapshots, RaftSettings settings,
      Events events) {
    this.replica = replica;
    this.history = history;
    this.snapshots = snapshots;
    this.settings = settings;
    this.directory = settings.directory();
    this.events = events;
  }

  /** Ratis' own metric does not count snapshots that a node fetches itself. */
  public long snapshotsInstalled() {
    return snapshotsInstalled.get();
  }

  /** Whether elections have failed for several seconds. */
  public boolean isLeaderless() {
    return leaderless;
  }

  /** Bytes of proposals applied since the last snapshot. */
  public long bytesSinceSnapshot() {
    return bytesSinceSnapshot.get();
  }

  /** The index of the newest entry that is applied or being applied; in the latter case it may be acknowledged already. */
  public long lastStartedIndex() {
    return Math.max(lastStartedIndex, replica.appliedPosition().index());
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
    super.initialize(server, group, storage);
    getLifeCycle().startAndTransition(() -> {
      RaftPosition newest = snapshots.refresh();
      if (newest.index() > replica.appliedPosition().index()) {
        // The process exited between fetching this snapshot and installing it.
        replica.replaceWith(snapshots.path(newest));
      }
      // Ratis replays from the newest snapshot, so one that is up to date makes the start quick.
      snapshots.takeSnapshot(replica);
      syncAppliedPosition();
    }, IOException.class);
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    return TransactionContext.newBuilder().setStateMachine(this).setClientRequest(request)
        .setLogData(request.getMessage().getContent()).build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    byte[] outcomes = new byte[0];
    lock.lock();
    try {
      // Between pause and reinitialize the snapshot covers the entry; after a restart the replica has it already.
      if (isActive() && entry.getIndex() > replica.appliedPosition().index()) {
        lastStartedIndex = entry.getIndex();
        history.beforeApply(entry);
        byte[] batch = entry.getStateMachineLogEntry().getLogData().toByteArray();
        outcomes = replica.apply(new RaftPosition(entry.getTerm(), entry.getIndex()), batch,
            finalOutcomes -> acknowledge(transaction, finalOutcomes));
        history.afterApply(replica);
        bytesSinceSnapshot.addAndGet(batch.length);
        setLastAppliedTermIndex(TermIndex.valueOf(entry));
      }
    } catch (Throwable e) {
      halt("Raft entry " + entry.getIndex() + " could not be applied to the store of " + directory, e);
    } finally {
      lock.unlock();
    }
    events.onApplied();
    return CompletableFuture.completedFuture(Message.valueOf(UnsafeByteOperations.unsafeWrap(outcomes)));
  }

  /**
   * Acknowledges writers before the store has written. The entry is committed, so linearizable reads wait for it, and a
   * successor applies it before it serves any request.
   */
  private void acknowledge(TransactionContext transaction, byte[] outcomes) {
    RaftClientRequest request = transaction.getClientRequest();
    if (request != null && request.getMessage() instanceof AppendMessage entry && events.isLeader()) {
      entry.outcomes().complete(outcomes);
    }
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    lock.lock();
    try {
      if (isActive() && index > replica.appliedPosition().index()) {
        replica.advanceTo(new RaftPosition(term, index));
        setLastAppliedTermIndex(TermIndex.valueOf(term, index));
      }
    } catch (Throwable e) {
      halt("Raft entry " + index + " could not be recorded in the store of " + directory, e);
    } finally {
      lock.unlock();
    }
    events.onApplied();
  }

  @Override
  public long takeSnapshot() {
    lock.lock();
    try {
      if (!isActive()) {
        return RaftLog.INVALID_LOG_INDEX;
      }
      long bytes = bytesSinceSnapshot.get();
      RaftPosition at = snapshots.takeSnapshot(replica);
      bytesSinceSnapshot.addAndGet(-bytes);
      return at.index();
    } catch (Throwable e) {
      halt("cannot write a snapshot to " + snapshots.getSnapshotDir(), e);
      return RaftLog.INVALID_LOG_INDEX;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void pause() {
    lock.lock();
    try {
      paused = true;
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void reinitialize() {
    lock.lock();
    try {
      RaftPosition newest = snapshots.refresh();
      if (!closed && newest.index() > replica.appliedPosition().index()) {
        replica.replaceWith(snapshots.path(newest));
        snapshotsInstalled.incrementAndGet();
        LOG.info("installed snapshot {}", snapshots.path(newest));
      }
      syncAppliedPosition();
      bytesSinceSnapshot.set(0);
      paused = false;
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    } catch (Throwable e) {
      halt("cannot replace the store with the snapshot in " + snapshots.getSnapshotDir(), e);
    } finally {
      lock.unlock();
    }
    events.onSnapshotInstallEnded();
    events.onApplied();
  }

  private void syncAppliedPosition() throws IOException {
    history.afterApply(replica);
    RaftPosition applied = replica.appliedPosition();
    setLastAppliedTermIndex(applied.index() < 0
        ? TermIndex.INITIAL_VALUE
        : TermIndex.valueOf(applied.term(), applied.index()));
  }

  /** Nothing reads through Ratis; its barrier only needs a message. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstLogEntry) {
    return events.fetchSnapshot(firstLogEntry.getIndex()).handle((at, failure) -> {
      if (failure != null) {
        // Ratis asks again immediately for as long as it is needed; the partial download is kept.
        LOG.warn("cannot fetch a snapshot of the entries before Raft index {}: {}", firstLogEntry.getIndex(),
            failure.getMessage());
        events.onSnapshotInstallEnded();
        throw new IllegalStateException("snapshot could not be fetched", failure);
      }
      return TermIndex.valueOf(at.term(), at.index());
    });
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto now) {
    events.onMembersChanged(now.getPeersList().stream().map(peer -> new Member(
        PeerName.parse(peer.getId().toStringUtf8()).name(), peer.getAddress())).toList());
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    events.onLeadershipLost();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    leaderless = false;
    LOG.info("leader is {}", leader);
    events.onLeaderKnown(PeerName.of(leader));
  }

  /** Ratis calls this on every failed election; log it only once. */
  @Override
  public void notifyExtendedNoLeader(RoleInfoProto role) {
    if (!leaderless) {
      leaderless = true;
      LOG.warn("no leader for an extended period; writes are unavailable until a quorum of nodes can reach each other");
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    halt("the Raft log in " + directory + " could not be written", cause);
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
    events.onShutdown(wholeServer);
  }

  /** Sizes only: entries are encrypted, but their bytes still do not belong in a log file. */
  @Override
  public String toStateMachineLogEntryString(StateMachineLogEntryProto entry) {
    return entry.getLogData().size() + " bytes";
  }

  /** Closes the replica after the entry in progress. Later entries stay in the Raft log for the next start. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      replica.close();
    } finally {
      lock.unlock();
    }
  }

  /** Call with the lock held. */
  private boolean isActive() {
    return !paused && !failed && !closed;
  }

  private void halt(String message, Throwable cause) {
    failed = true;
    for (Throwable e = cause; e != null; e = e.getCause()) {
      if (e instanceof DamagedException damage) {
        StoreDamage.halt(settings, damage);
        return;
      }
    }
    settings.halt().exit(message, cause);
  }
}
