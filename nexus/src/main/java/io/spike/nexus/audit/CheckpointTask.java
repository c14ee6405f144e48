package io.spike.nexus.audit;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointDecider;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the event log's Merkle tree head and commits it as a checkpoint. Runs on an unsealed leader, at most once a
 * second and only if the log has grown, from construction to {@link #close()}.
 */
public final class CheckpointTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CheckpointTask.class);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final RaftNode raft;
  private final InstantSource clock;
  private final Caller self;
  private final RunningTask running;

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public CheckpointTask(EventStore store, RaftNode raft, InstantSource clock, String self) {
    this.store = store;
    this.raft = raft;
    this.clock = clock;
    this.self = new Caller(self, "the log has grown", "");
    this.running = PeriodicTask.of("checkpoints", TICK, this::tick).onlyWhen(RunCondition.unsealedLeader(store, raft))
        .afterFailure(RETRY_DELAY).start();
  }

  private Duration tick() throws Exception {
    LogState state = store.state();
    CheckpointState lastCheckpoint = store.log().checkpointState();
    if (!CheckpointDecider.hasOtherEntries(lastCheckpoint.treeSize(), state.sequence(), this::isLogMaintenance)) {
      return TICK;
    }
    long remaining = lastCheckpoint.time() + CheckpointDecider.MIN_INTERVAL_NANOS
        - Math.max(Clocks.nanos(clock), state.logTime());
    if (lastCheckpoint.treeSize() > 0 && remaining > 0) {
      return Duration.ofNanos(Math.min(remaining, CheckpointDecider.MIN_INTERVAL_NANOS));
    }
    commitCheckpoint();
    return TICK;
  }

  private boolean isLogMaintenance(long sequence) {
    return store.log().entry(sequence).map(Entry::event).filter(e -> e.kind().subject() == Subject.LOG).isPresent();
  }

  private void commitCheckpoint() throws Exception {
    Instant deadline = Instant.now().plus(COMMIT_TIMEOUT);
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
