package io.spike.nexus.checkpoint;

import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.compaction.CheckpointSchedule;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the event log's Merkle tree head and commits it as a checkpoint. Runs on an unsealed leader, as the
 * {@link CheckpointSchedule} says, from construction to {@link #close()}.
 */
public final class CheckpointTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CheckpointTask.class);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
  /** The type byte of a peer task, followed by a sequence. The response is one byte, 1 if the peer can sign. */
  private static final byte REQUEST = 96;
  private static final int REQUEST_BYTES = 1 + Long.BYTES;

  private final EventStore store;
  private final RaftNode raft;
  private final InstantSource clock;
  private final Caller self;
  private final CheckpointSchedule schedule;
  private final AtomicLong requestedUpTo = new AtomicLong();
  private final RunningTask running;
  /** The tree size of the newest checkpoint that this task has seen. */
  private long seenTreeSize;
  /** When it first saw that checkpoint, in {@link System#nanoTime}. */
  private long seenAtNanos;

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public CheckpointTask(EventStore store, RaftNode raft, InstantSource clock, String self) {
    this.store = store;
    this.raft = raft;
    this.clock = clock;
    this.self = new Caller(self, "the log has grown", "");
    this.schedule = new CheckpointSchedule(store.log());
    this.running = PeriodicTask.of("checkpoints", TICK, this::tick).onlyWhen(RunCondition.unsealedLeader(store, raft))
        .afterFailure(RETRY_DELAY).start();
  }

  /** Tells the leader not to defer the checkpoint for an entry. Returns false if it is unreachable or sealed. */
  boolean request(long sequence, Instant deadline) throws InterruptedException {
    RaftStatus status = raft.status();
    String leader = status.leader();
    if (leader == null || leader.equals(status.self())) {
      return acceptRequest(sequence);
    }
    byte[] request = ByteBuffer.allocate(REQUEST_BYTES).put(REQUEST).putLong(sequence).array();
    try {
      return Await.on(raft.runTask(leader, request, COMMIT_TIMEOUT), deadline)[0] == 1;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot request a checkpoint from node {}", leader, e);
      return false;
    }
  }

  public static boolean isPeerRequest(byte[] task) {
    return task.length == REQUEST_BYTES && task[0] == REQUEST;
  }

  public byte[] handlePeerRequest(byte[] task) {
    return new byte[]{(byte) (acceptRequest(ByteBuffer.wrap(task).getLong(1)) ? 1 : 0)};
  }

  private boolean acceptRequest(long sequence) {
    if (requestedUpTo.getAndAccumulate(sequence, Math::max) < sequence) {
      running.wake();
    }
    // A leader that was just elected will be ready in a moment.
    return raft.status().role() == Role.LEADER && store.sealManager().isUnsealed();
  }

  private Duration tick() throws Exception {
    CheckpointState lastCheckpoint = store.log().checkpointState();
    if (lastCheckpoint.treeSize() != seenTreeSize) {
      seenTreeSize = lastCheckpoint.treeSize();
      seenAtNanos = System.nanoTime();
    }
    Optional<Duration> interval = schedule.interval(requestedUpTo.get());
    if (interval.isEmpty()) {
      return TICK;
    }
    long remaining = interval.get().toNanos() - ageNanos(lastCheckpoint);
    if (lastCheckpoint.treeSize() > 0 && remaining > 0) {
      // A change may shorten the interval.
      return Duration.ofNanos(Math.min(remaining, TICK.toNanos()));
    }
    commitCheckpoint(COMMIT_TIMEOUT);
    return TICK;
  }

  /**
   * Log time stands still while it is ahead of the clock, but compaction, and so erasure, needs checkpoints. The
   * monotonic clock therefore counts too, unless the log itself enforces the interval by log time.
   */
  private long ageNanos(CheckpointState checkpoint) {
    long age = Math.max(Clocks.nanos(clock), store.state().logTime()) - checkpoint.time();
    return schedule.isDeferring() ? Math.max(age, System.nanoTime() - seenAtNanos) : age;
  }

  void tryCommitCheckpoint(Duration timeout) throws InterruptedException {
    try {
      commitCheckpoint(timeout);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("the newest audit entries stay unsigned until the next checkpoint: {}", e.toString());
    }
  }

  private void commitCheckpoint(Duration timeout) throws Exception {
    Instant deadline = Instant.now().plus(timeout);
    switch (Outcome.decode(Await.on(raft.submit(store.controlProposals().checkpoint(self), deadline), deadline))) {
      case Outcome.Accepted accepted -> {
        LOG.debug("signed a checkpoint at position {}.{}", accepted.clusterEpoch(), accepted.sequence());
        Await.on(store.log().await(accepted.sequence()), deadline);
      }
      case Outcome.Refused refused -> LOG.debug("checkpoint rejected: {}", refused.refusal());
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
