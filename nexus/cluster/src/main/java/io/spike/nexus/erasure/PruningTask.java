package io.spike.nexus.erasure;

import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.PruningProgress;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On an unsealed leader, permanently removes (prunes) secret values that have been unreadable for the history retention
 * period. Runs from construction to {@link #close()}.
 *
 * <p>Runs once per day of log time (the timestamps of the log's entries), because every removal makes all nodes rewrite
 * their files. It scans old entries in small steps and resumes where the previous day ended. The position is stored in the
 * log, so a new leader resumes there too.
 *
 * <p>Pruning is irreversible, so it pauses after the process starts and after log time jumps: an old backup may have
 * been restored to recover deleted data, or a clock may be wrong.
 *
 * <p>It scans the log because a head does not record its dropped versions. It runs rarely because each removal makes
 * every node rewrite files and pad its Raft log.
 */
public final class PruningTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PruningTask.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SCAN_INTERVAL = Duration.ofDays(1);
  /** Log entries scanned per step. */
  private static final int ENTRIES_PER_STEP = 1000;
  /** Secrets per proposal; kept small because applying it examines each value. */
  private static final int SECRETS_PER_PROPOSAL = 10;
  /** Bounds what a leader change repeats of a long scan. */
  private static final int STEPS_PER_SAVE = 1000;
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final RunCondition condition;
  private final LogWriter writer;
  private final PruningDelay pause;
  private final Caller self;
  private final RunningTask running;
  private PruningProgress progress = PruningProgress.NONE;
  /** The entry with the stored progress that {@link #progress} continues; 0 for none. */
  private long progressSequence;
  private int unsavedSteps;
  /** Where today's scan ends. */
  private long scanEnd;
  /** The log time of the next scan. */
  private long nextScanTime;

  /**
   * Starts immediately.
   *
   * @param delay how long to wait after starting, and after log time jumps by more than this
   * @param self this node's SPIFFE ID
   */
  public PruningTask(EventStore store, RaftNode raft, LogWriter writer, Duration delay, String self) {
    this.store = store;
    this.condition = RunCondition.writableLeader(store, raft);
    this.writer = writer;
    this.pause = new PruningDelay(delay, System.nanoTime());
    this.self = new Caller(self, "the history time is over", "");
    this.running = PeriodicTask.of("pruning", POLL_INTERVAL, this::tick).afterFailure(RETRY_DELAY).start();
  }

  /** Runs the next step, if any. */
  private Duration tick() throws Exception {
    LogState view = store.state();
    // Followers must track log time too.
    boolean isPaused = pause.isActive(view.logTime(), System.nanoTime());
    if (isPaused || !condition.isMet()) {
      return POLL_INTERVAL;
    }
    loadProgress();
    if (!progress.coversRecords()) {
      // Scans at earlier feature levels passed over replaced records.
      progress = new PruningProgress(0, Map.of(), true);
    }
    if (progress.scannedUpTo() >= scanEnd && view.logTime() >= nextScanTime) {
      progress = progress.rewind(store.prunableValues()::stateOf);
      scanEnd = store.prunableValues().newestPrunableSequence(view);
      nextScanTime = view.logTime() + SCAN_INTERVAL.toNanos();
    }
    if (progress.scannedUpTo() >= scanEnd) {
      saveProgress();
      return POLL_INTERVAL;
    }
    PrunableValues.ScanResult step = store.prunableValues().scan(progress.scannedUpTo(), scanEnd, ENTRIES_PER_STEP);
    for (Map.Entry<Integer, List<Mutation>> mutations : step.mutations().entrySet()) {
      List<Mutation> all = mutations.getValue();
      for (int from = 0; from < all.size(); from += SECRETS_PER_PROPOSAL) {
        prune(mutations.getKey(), all.subList(from, Math.min(all.size(), from + SECRETS_PER_PROPOSAL)));
      }
    }
    if (!step.replacingEntries().isEmpty() && !eraseReplacedRecords(step.replacingEntries())) {
      return POLL_INTERVAL;
    }
    progress = progress.advance(step.upTo(), step.skippedTenants());
    if (++unsavedSteps >= STEPS_PER_SAVE) {
      saveProgress();
    }
    return BETWEEN_STEPS;
  }

  /** Returns false if a compaction step came first. */
  private boolean eraseReplacedRecords(List<Long> replacingEntries) throws Exception {
    if (writer.submitControlEntry(() -> store.prunableValues().proposeErasure(replacingEntries),
        Instant.now().plus(WRITE_TIMEOUT)) instanceof Outcome.Refused refused) {
      if (refused.refusal() instanceof Refusal.NothingNew) {
        return false;
      }
      throw new IOException("the erasure of replaced records was rejected: " + refused.refusal());
    }
    LOG.info("erased the content of {} replaced records", replacingEntries.size());
    return true;
  }

  private void loadProgress() {
    long sequence = store.metadata().sequence(SYSTEM, RecordKind.PRUNING.name());
    if (sequence > progressSequence) {
      progress = PruningProgress.decode(store.metadata().readContent(sequence));
      progressSequence = sequence;
      unsavedSteps = 0;
    }
  }

  private void saveProgress() throws Exception {
    if (unsavedSteps == 0) {
      return;
    }
    Mutation record = Mutation.of(RecordKind.PRUNING.name(), new MetadataCommand.WriteMetadata(progressSequence),
        progress.encode());
    progressSequence = writer.write(UUID.randomUUID().toString(), List.of(record), Instant.now().plus(WRITE_TIMEOUT),
        _ -> new LogWriter.Authorized(SYSTEM, self)).sequence();
    unsavedSteps = 0;
  }

  /** Atomic: if one secret has changed concurrently, the proposal is rejected and the step is repeated. */
  private void prune(int tenant, List<Mutation> mutations) throws Exception {
    writer.write(UUID.randomUUID().toString(), mutations, Instant.now().plus(WRITE_TIMEOUT),
        _ -> new LogWriter.Authorized(tenant, self));
    LOG.info("pruned old values of {} secrets of tenant {}", mutations.size(), tenant);
  }

  @Override
  public void close() {
    running.stop();
  }
}
