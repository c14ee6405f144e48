package io.spike.raft.read;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.write.Deadline;
import io.spike.raft.write.RequestRetrier;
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
  private static final Duration EMPTY_ENTRY_DELAY = Duration.ofMillis(20);

  /** The node state that reads need. */
  public interface Node extends ConfirmedReads.Group {
    /** The name of the leader, as far as this node knows. */
    @Nullable
    String leader();

    boolean isClosing();

    /** Whether the replica is about to be replaced, so it will not advance and must not be waited for. */
    boolean isInstallingSnapshot();
  }

  private final String self;
  /** This node's voter name, including its generation. */
  private final byte[] voterName;
  private final Node node;
  private final Map<String, PeerClient> clients;
  private final AppliedWaiters waiters;
  private final RequestRetrier retrier;
  private final ScheduledExecutorService timer;
  private final ConfirmedReads leaderReads;
  private final FollowerReads followerReads;
  private final AtomicBoolean emptyEntryScheduled = new AtomicBoolean();

  /**
   * @param self this node's Raft identity
   * @param commitIndex the highest Raft index that this node knows to be committed
   * @param clients clients of the other members, by name
   * @param waiters signal when the replica has advanced
   * @param retrier retries where that can help
   * @param executor completes the futures
   * @param timer times out rounds
   */
  public Reads(PeerName self, Node node, LongSupplier commitIndex, Map<String, PeerClient> clients,
      AppliedWaiters waiters,
      RequestRetrier retrier, Executor executor, ScheduledExecutorService timer) {
    this.self = self.name();
    this.voterName = self.toString().getBytes(StandardCharsets.UTF_8);
    this.node = node;
    this.clients = clients;
    this.waiters = waiters;
    this.retrier = retrier;
    this.timer = timer;
    leaderReads = new ConfirmedReads(self.toString(), node, commitIndex, executor, timer);
    followerReads = new FollowerReads(this::requestReadIndex, executor);
  }

  /** Waits until reading the local replica is linearizable, as {@link io.spike.raft.RaftNode#confirmRead} promises. */
  public CompletableFuture<@Nullable Void> confirm(Instant deadline) {
    Deadline until = Deadline.at(deadline);
    return retrier.<@Nullable Void>run(until, _ -> attempt(until), this::isRetryable)
        .exceptionallyCompose(error -> CompletableFuture.failedFuture(toReadFailure(error)));
  }

  private CompletableFuture<@Nullable Void> attempt(Deadline until) {
    if (node.isClosing()) {
      return failed(Reason.CLOSED, "this node is shutting down");
    }
    if (node.isInstallingSnapshot()) {
      return failed(Reason.LAGGING, "this node is fetching a snapshot");
    }
    if (self.equals(node.leader())) {
      return leaderReads.confirm().thenCompose(index -> waiters.await(index, until));
    }
    return followerReads.readIndex().thenCompose(index -> awaitOnFollower(index, until));
  }

  private boolean isRetryable(UnavailableException failure) {
    return switch (failure.reason()) {
      case NO_LEADER, NOT_LEADER, UNKNOWN_OUTCOME -> true;
      case CLOSED -> !node.isClosing();
      // Fail fast for a leader without quorum or a lagging node, so that the caller can try another node.
      case NO_MAJORITY, LAGGING, OVERLOADED, TOO_LARGE -> false;
    };
  }

  private static Throwable toReadFailure(Throwable error) {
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
    byte[] content = ByteBuffer.allocate(Long.BYTES + voterName.length).putLong(node.term()).put(voterName).array();
    return client.send(PeerRpc.Kind.READ_INDEX, content, limit).thenApply(index -> ByteBuffer.wrap(index).getLong());
  }

  /** Handles a follower's read index request; the response is a u64. */
  public CompletableFuture<byte[]> handleReadIndex(byte[] request) {
    return confirmForFollower(request).thenApply(index -> ByteBuffer.allocate(Long.BYTES).putLong(index).array());
  }

  private CompletableFuture<Long> confirmForFollower(byte[] request) {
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
    if (node.isInstallingSnapshot()) {
      return failed(Reason.LAGGING, "this node is fetching a snapshot");
    }
    return awaitOnFollower(raftIndex, Deadline.at(deadline));
  }

  private CompletableFuture<@Nullable Void> awaitOnFollower(long index, Deadline until) {
    CompletableFuture<@Nullable Void> applied = waiters.await(index, until);
    if (!applied.isDone() && emptyEntryScheduled.compareAndSet(false, true)) {
      timer.schedule(() -> requestEmptyEntryUnlessApplied(applied), EMPTY_ENTRY_DELAY.toMillis(),
          TimeUnit.MILLISECONDS);
    }
    return applied;
  }

  private void requestEmptyEntryUnlessApplied(CompletableFuture<@Nullable Void> applied) {
    emptyEntryScheduled.set(false);
    if (!applied.isDone()) {
      requestEmptyEntry();
    }
  }

  /** Asks the leader, if it is another node, to append an empty entry. */
  public void requestEmptyEntry() {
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
