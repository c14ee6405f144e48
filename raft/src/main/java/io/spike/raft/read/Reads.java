package io.spike.raft.read;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.write.Deadline;
import io.spike.raft.write.Submitter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a read until the local replica has applied a given Raft index or, for a linearizable read, the leader's read
 * index (Raft's ReadIndex). On the leader that is almost always immediate. Thread-safe.
 */
public final class Reads {

  private static final Logger LOG = LoggerFactory.getLogger(Reads.class);
  /** Leaders of older versions send the commit index only with the next entry or heartbeat, so a waiting follower asks for an entry. */
  private static final Duration TIMEOUT = Duration.ofMillis(20);

  /** The node state that reads need. */
  public interface Node extends ConfirmedReads.Group {
    /** The name of the leader, as far as this node knows. */
    @Nullable
    String leader();

    boolean closing();

    /** Whether the replica is about to be replaced, so it will not advance and must not be waited for. */
    boolean installing();
  }

  private final String self;
  /** This node's voter name, including its generation. */
  private final byte[] voter;
  private final Node node;
  private final Map<String, PeerClient> clients;
  private final AppliedWaiters waiters;
  private final Submitter submitter;
  private final ScheduledExecutorService timer;
  private final ConfirmedReads leaderReads;
  private final FollowerReads followerReads;
  private final AtomicBoolean nudgePending = new AtomicBoolean();

  /**
   * @param self this node's Raft identity
   * @param committed the highest Raft index that this node knows to be committed
   * @param clients clients of the other members, by name
   * @param waiters signal when the replica has advanced
   * @param submitter retries where that can help
   * @param executor completes the futures
   * @param timer times out rounds
   */
  public Reads(PeerName self, Node node, LongSupplier committed, Map<String, PeerClient> clients,
      AppliedWaiters waiters,
      Submitter submitter, Executor executor, ScheduledExecutorService timer) {
    this.self = self.name();
    this.voter = self.toString().getBytes(StandardCharsets.UTF_8);
    this.node = node;
    this.clients = clients;
    this.waiters = waiters;
    this.submitter = submitter;
    this.timer = timer;
    leaderReads = new ConfirmedReads(self.toString(), node, committed, executor, timer);
    followerReads = new FollowerReads(this::requestReadIndex, executor);
  }

  /** Waits until reading the local replica is linearizable, as {@link io.spike.raft.RaftNode#confirmRead} promises. */
  public CompletableFuture<@Nullable Void> confirm(Instant deadline) {
    Deadline until = Deadline.at(deadline);
    return submitter.<@Nullable Void>run(until, _ -> attempt(until), this::isRetryable)
        .exceptionallyCompose(error -> CompletableFuture.failedFuture(forReads(error)));
  }

  private CompletableFuture<@Nullable Void> attempt(Deadline until) {
    if (node.closing()) {
      return failed(Reason.CLOSED, "this node is shutting down");
    }
    if (node.installing()) {
      return failed(Reason.LAGGING, "this node is fetching a snapshot");
    }
    if (self.equals(node.leader())) {
      return leaderReads.confirm().thenCompose(index -> waiters.await(index, until));
    }
    return followerReads.readIndex().thenCompose(index -> awaitNudging(index, until));
  }

  private boolean isRetryable(UnavailableException failure) {
    return switch (failure.reason()) {
      case NO_LEADER, NOT_LEADER, UNKNOWN_OUTCOME -> true;
      case CLOSED -> !node.closing();
      // Fail fast for a leader without quorum or a lagging node, so that the caller can try another node.
      case NO_MAJORITY, LAGGING, OVERLOADED, TOO_LARGE -> false;
    };
  }

  private static Throwable forReads(Throwable error) {
    return error instanceof UnavailableException failure && failure.reason() == Reason.UNKNOWN_OUTCOME
        ? new UnavailableException(Reason.NO_LEADER, String.valueOf(failure.getMessage()))
        : error;
  }

  private CompletableFuture<Long> requestReadIndex(Duration limit) {
    String leader = node.leader();
    PeerClient client = leader == null ? null : clients.get(leader);
    if (client == null) {
      return failed(Reason.NO_LEADER, "no leader is known");
    }
    // Send our term, read after all waiting reads arrived: it counts as our response in the leader's round.
    byte[] content = ByteBuffer.allocate(Long.BYTES + voter.length).putLong(node.term()).put(voter).array();
    return client.send(PeerRpc.Kind.READ_INDEX, content, limit).thenApply(index -> ByteBuffer.wrap(index).getLong());
  }

  /** Handles a follower's read index request; the response is a u64. */
  public CompletableFuture<byte[]> handleReadIndex(byte[] request) {
    return confirmFor(request).thenApply(index -> ByteBuffer.allocate(Long.BYTES).putLong(index).array());
  }

  private CompletableFuture<Long> confirmFor(byte[] request) {
    // Older nodes send no term or name.
    if (request.length <= Long.BYTES) {
      return leaderReads.confirm();
    }
    ByteBuffer in = ByteBuffer.wrap(request);
    long term = in.getLong();
    return leaderReads.confirm(StandardCharsets.UTF_8.decode(in).toString(), term);
  }

  /** Waits until the local replica has applied {@code raftIndex}; fails with LAGGING at the deadline. */
  public CompletableFuture<@Nullable Void> awaitApplied(long raftIndex, Instant deadline) {
    if (node.installing()) {
      return failed(Reason.LAGGING, "this node is fetching a snapshot");
    }
    return awaitNudging(raftIndex, Deadline.at(deadline));
  }

  private CompletableFuture<@Nullable Void> awaitNudging(long index, Deadline until) {
    CompletableFuture<@Nullable Void> applied = waiters.await(index, until);
    if (!applied.isDone() && nudgePending.compareAndSet(false, true)) {
      timer.schedule(() -> nudgeUnless(applied), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
    return applied;
  }

  private void nudgeUnless(CompletableFuture<@Nullable Void> applied) {
    nudgePending.set(false);
    if (!applied.isDone()) {
      nudgeLeader();
    }
  }

  /** Asks the leader, if it is another node, to append an empty entry. */
  public void nudgeLeader() {
    String leader = node.leader();
    PeerClient client = leader == null ? null : clients.get(leader);
    if (client != null) {
      client.send(PeerRpc.Kind.NUDGE, new byte[0], Duration.ofSeconds(1)).exceptionally(error -> {
        LOG.debug("cannot request a heartbeat from the leader: {}", error.getMessage());
        return new byte[0];
      });
    }
  }

  private static <T extends @Nullable Object> CompletableFuture<T> failed(Reason reason, String message) {
    return CompletableFuture.failedFuture(new UnavailableException(reason, message));
  }
}
