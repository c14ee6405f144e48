package io.spike.nexus.comparison;

import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointDecider;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.entry.Entry;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Subject;
import io.spike.store.log.ComparisonPoint;
import io.spike.store.log.LogState;
import io.spike.store.log.StoreSnapshot;
import io.spike.store.proposal.Outcome;
import io.spike.store.scrub.Scrub;
import io.spike.store.scrub.Throttle;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects divergence between replicas. The leader, sealed or not, proposes comparison points: log entries at which
 * every node hashes its state. Each node collects its peers' hashes, and fences itself if a majority of all members
 * disagrees with it. Stored rows are hashed ("scrubbed") range by range, at a limited rate on a separate thread. Runs
 * from construction to {@link #close()}.
 */
public final class ReplicaComparisonTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparisonTask.class);
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
  /** The time to read one range at the full rate. Its rows, including any removed since, are retained for that long. */
  private static final int SECONDS_PER_RANGE = 8;
  /** A range that takes longer is abandoned, so that a slow disk does not retain rows forever. */
  private static final int MAX_READ_SECONDS = 60;
  /** A node that has just started needs its processors to replay the log, so it abstains from long scrubs. */
  private static final Duration STARTUP_PERIOD = Duration.ofSeconds(15);

  private final EventStore store;
  private final RaftNode raft;
  private final ReplicaComparisons comparisons;
  private final InstantSource clock;
  private final Settings settings;
  private final long startNanos = System.nanoTime();
  private final RunCondition isLeader;
  private final RunningTask comparisonLoop;
  private final RunningTask scrubLoop;

  /**
   * Comparison settings.
   *
   * @param interval the minimum time between comparison points
   * @param scrubInterval the minimum time between the starts of two full scrub passes
   * @param scrubBytesPerSecond the rate at which rows are read
   */
  public record Settings(Duration interval, Duration scrubInterval, int scrubBytesPerSecond) {}

  /** Starts immediately; the store notifies {@code comparisons} of each comparison point it reaches. */
  public ReplicaComparisonTask(EventStore store, RaftNode raft, ReplicaComparisons comparisons, InstantSource clock,
      Settings settings) {
    this.store = store;
    this.raft = raft;
    this.comparisons = comparisons;
    this.clock = clock;
    this.settings = settings;
    raft.setBroadcastHandler(comparisons::handleRequest);
    this.isLeader = RunCondition.leader(store, raft);
    this.comparisonLoop = PeriodicTask.of("comparison", TICK, this::compare).afterFailure(RETRY_DELAY).start();
    this.scrubLoop = PeriodicTask.of("scrub", TICK, this::scrubRows).afterFailure(RETRY_DELAY).onPlatformThread()
        .start();
  }

  // ---- comparing

  private Duration compare() throws Exception {
    queryPeers();
    Optional<String> fenceReason = comparisons.evaluate();
    if (fenceReason.isPresent()) {
      raft.fence(fenceReason.get());
      return PeriodicTask.FOREVER;
    }
    if (isLeader.isMet() && !store.log().isBelowFloor()) {
      proposeIfDue();
    }
    return TICK;
  }

  private void queryPeers() throws Exception {
    Optional<ComparisonReport> request = comparisons.buildPeerRequest();
    if (request.isEmpty()) {
      return;
    }
    for (byte[] response : Await.on(raft.broadcast(request.get().encode(), PEER_TIMEOUT),
        Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))) {
      comparisons.handleResponse(request.get(), response);
    }
  }

  private void proposeIfDue() throws Exception {
    LogState state = store.state();
    StateRootHead lastPoint = store.log().stateRootHead();
    long now = Math.max(Clocks.nanos(clock), state.logTime());
    if (lastPoint.lastSequence() > 0 && now - lastPoint.time() < settings.interval.toNanos()) {
      return;
    }
    Optional<ScrubRange> range = nextDueRange(lastPoint, now);
    if (range.isPresent()
        || CheckpointDecider.hasOtherEntries(lastPoint.lastSequence(), state.sequence(), this::isLogMaintenance)) {
      propose(range);
    }
  }

  /** Continues the pass from its position in the log; a range that this node did not see is read again. */
  private Optional<ScrubRange> nextDueRange(StateRootHead lastPoint, long now) {
    int limit = (int) Math.min(ScrubRange.MAX_LIMIT, (long) settings.scrubBytesPerSecond * SECONDS_PER_RANGE);
    Optional<ScrubRange> lastProposedRange = lastPoint.scrubRange();
    if (lastProposedRange.isEmpty()) {
      return Optional.of(ScrubRange.first(limit));
    }
    Optional<ScrubProgress> ownProgress = comparisons.scrubProgress()
        .filter(scrubbed -> scrubbed.hasSameStart(lastProposedRange.get()));
    if (ownProgress.isEmpty()) {
      return Optional.of(new ScrubRange(lastProposedRange.get().family(), lastProposedRange.get().from(), limit));
    }
    boolean isNewPassDue = ownProgress.get().isLastRange()
        && now - lastPoint.scrubStartTime() >= settings.scrubInterval.toNanos();
    return isNewPassDue ? Optional.of(ScrubRange.first(limit)) : ownProgress.get().nextRangeToScrub(limit);
  }

  private boolean isLogMaintenance(long sequence) {
    return store.log().entry(sequence).map(Entry::event).filter(e -> e.kind().subject() == Subject.LOG).isPresent();
  }

  private void propose(Optional<ScrubRange> range) throws Exception {
    Instant deadline = Instant.now().plus(COMMIT_TIMEOUT);
    switch (Outcome
        .decode(Await.on(raft.submit(store.controlProposals().requestStateComparison(range), deadline), deadline))) {
      case Outcome.Accepted accepted -> {
        Await.on(store.log().await(accepted.sequence()), deadline);
        LOG.debug("started a consistency check at position {}.{}", accepted.clusterEpoch(), accepted.sequence());
      }
      case Outcome.Refused refused -> LOG.debug("consistency check skipped: {}", refused.refusal());
    }
  }

  // ---- reading

  private Duration scrubRows() throws InterruptedException {
    ComparisonPoint point = comparisons.awaitPointToScrub();
    if (point.snapshot().isPresent() && point.scrubRange().isPresent()) {
      try (StoreSnapshot rows = point.snapshot().get()) {
        scrubRows(point, rows, point.scrubRange().get());
      }
    }
    return Duration.ZERO;
  }

  private void scrubRows(ComparisonPoint point, StoreSnapshot rows, ScrubRange range) throws InterruptedException {
    if (System.nanoTime() - startNanos < STARTUP_PERIOD.toNanos()
        && store.log().databaseLoad().filter(load -> load.bytes() > settings.scrubBytesPerSecond).isPresent()) {
      comparisons.onScrubAbandoned(point);
      return;
    }
    try {
      Scrub.hash(rows, range, new Throttle(settings.scrubBytesPerSecond, MAX_READ_SECONDS)).ifPresentOrElse(
          digest -> comparisons.onRowsHashed(point, digest), () -> {
            LOG.warn("scrub of {} timed out after {} s; will retry later", range, MAX_READ_SECONDS);
            comparisons.onScrubAbandoned(point);
          });
    } catch (UncheckedIOException e) {
      comparisons.onRowsUnreadable(point, String.valueOf(e.getMessage()));
    } catch (IllegalStateException e) {
      LOG.debug("the store was closed or replaced during the scrub", e);
      comparisons.onScrubAbandoned(point);
    }
  }

  @Override
  public void close() {
    comparisonLoop.stop();
    scrubLoop.stop();
  }
}
