package io.spike.nexus.storage;

import io.spike.nexus.erasure.PruningDelay;
import io.spike.nexus.inspect.access.AllowingPolicyFinder;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.compaction.Compactor;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs log compaction on an unsealed leader, from construction to {@link #close()}. Removals by age pause after the
 * process starts or log time jumps; the size limit does not.
 */
public final class CompactionTask implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(3);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);

  private final EventStore store;
  private final InstantSource clock;
  private final RunCondition condition;
  private final PruningDelay pause;
  private final Compactor compactor;
  private final RunningTask running;
  private volatile @Nullable String failure;

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public CompactionTask(EventStore store, RaftNode raft, LogWriter writer, InstantSource clock, Duration delay,
      String self) {
    this.clock = clock;
    this.store = store;
    this.condition = RunCondition.writableLeader(store, raft);
    this.pause = new PruningDelay(delay, System.nanoTime());
    this.compactor = store.newCompactor(new Caller(self, "the retention period has ended", ""),
        AllowingPolicyFinder.policyOwners(store), proposal -> submit(writer, proposal));
    this.running = PeriodicTask.every("compaction", INTERVAL, this::tick).afterFailure(RETRY_DELAY).onPlatformThread()
        .start();
  }

  private Outcome submit(LogWriter writer, byte[] proposal) throws Exception {
    if (!condition.isMet()) {
      throw new IOException("this node is no longer an unsealed leader");
    }
    return writer.submitControlEntry(() -> proposal, Instant.now().plus(STEP_TIMEOUT));
  }

  private void tick() throws Exception {
    // Followers must track log time too.
    boolean isPaused = pause.isActive(store.state().logTime(), System.nanoTime());
    try {
      if (condition.isMet()) {
        compactor.runOnce(!isPaused);
        compactor.removeTemporaryEntries(Clocks.nanos(clock), System.nanoTime());
      }
      failure = null;
    } catch (IOException | RuntimeException e) {
      failure = "audit log compaction failed: " + e.getMessage();
      throw e;
    }
  }

  /** Why this node, as leader, cannot keep the log within its limit, as a clause. Never blocks. */
  public Optional<String> problem() {
    return Optional.ofNullable(failure).or(compactor::problem).filter(_ -> condition.isMet());
  }

  @Override
  public void close() {
    running.stop();
  }
}
