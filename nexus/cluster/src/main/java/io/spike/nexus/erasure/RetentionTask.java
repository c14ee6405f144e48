package io.spike.nexus.erasure;

import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.ExpiredRecords;
import io.spike.store.ExpiredRecords.Category;
import io.spike.store.audit.RetentionState;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On an unsealed leader, removes audit records, of allowed and of denied requests, that are older than their tenant's
 * retention period. Runs from construction to {@link #close()}.
 *
 * <p>Like {@link PruningTask}, it runs once per day of log time (the timestamps of the log's entries), in small steps,
 * and pauses after the process starts or log time jumps. A retention change applies immediately, including to old
 * records. Once log compaction is on, it takes over this work.
 */
public final class RetentionTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SCAN_INTERVAL = Duration.ofDays(1);
  /** Log entries scanned per step. */
  private static final int ENTRIES_PER_STEP = 1000;

  private final EventStore store;
  private final RunCondition condition;
  private final LogWriter writer;
  private final PruningDelay pause;
  private final Caller self;
  private final RunningTask running;
  /** The retention settings when the current scans began. */
  private Map<Category, Integer> retentionDays = Map.of();
  /** For each retention period in days, the entry up to which all expired records are removed. */
  private final Map<Integer, Long> scannedUpToByDays = new HashMap<>();
  /** Where today's unfinished scans end, by retention period in days. */
  private final TreeMap<Integer, Long> scanEndByDays = new TreeMap<>();
  /** The log time of the next scans. */
  private long nextScanTime;

  /**
   * Starts immediately.
   *
   * @param delay how long to wait after starting, and after log time jumps by more than this
   * @param self this node's SPIFFE ID
   */
  public RetentionTask(EventStore store, RaftNode raft, LogWriter writer, Duration delay, String self) {
    this.store = store;
    this.condition = RunCondition.writableLeader(store, raft);
    this.writer = writer;
    this.pause = new PruningDelay(delay, System.nanoTime());
    this.self = new Caller(self, "its time is over", "");
    this.running = PeriodicTask.of("retention", POLL_INTERVAL, this::tick).afterFailure(RETRY_DELAY).start();
  }

  /** Runs the next step, if any. */
  private Duration tick() throws Exception {
    LogState view = store.state();
    // Followers must track log time too.
    boolean isPaused = pause.isActive(view.logTime(), System.nanoTime());
    if (isPaused || !condition.isMet() || store.log().storage().enabled()) {
      return POLL_INTERVAL;
    }
    startScansIfDue(view);
    Map.Entry<Integer, Long> scan = scanEndByDays.firstEntry();
    if (scan == null) {
      return POLL_INTERVAL;
    }
    int days = scan.getKey();
    long end = scan.getValue();
    long from = scannedUpToByDays.getOrDefault(days, 0L);
    long upTo = Math.min(end, from + ENTRIES_PER_STEP);
    for (Map.Entry<Category, List<Long>> found : store.expiredRecords().find(retentionDays, days, from, upTo)
        .entrySet()) {
      for (int at = 0; at < found.getValue().size(); at += RetentionState.MAX_ENTRIES_PER_REMOVAL) {
        remove(found.getKey(),
            found.getValue().subList(at,
                Math.min(found.getValue().size(), at + RetentionState.MAX_ENTRIES_PER_REMOVAL)));
      }
    }
    scannedUpToByDays.put(days, upTo);
    if (upTo >= end) {
      scanEndByDays.remove(days);
    }
    return BETWEEN_STEPS;
  }

  private void startScansIfDue(LogState view) {
    ExpiredRecords expired = store.expiredRecords();
    Map<Category, Integer> currentRetentionDays = expired.retentionDays();
    if (!currentRetentionDays.equals(retentionDays)) {
      retentionDays = currentRetentionDays;
      scannedUpToByDays.clear();
      nextScanTime = 0;
    }
    if (view.logTime() >= nextScanTime) {
      scanEndByDays.clear();
      for (int days : new TreeSet<>(retentionDays.values())) {
        long end = expired.newestExpiredSequence(view, days);
        if (end > scannedUpToByDays.getOrDefault(days, 0L)) {
          scanEndByDays.put(days, end);
        }
      }
      nextScanTime = view.logTime() + SCAN_INTERVAL.toNanos();
    }
  }

  private void remove(Category category, List<Long> entries) throws Exception {
    Outcome outcome = writer.submitControlEntry(
        () -> store.expiredRecords().buildRemovalProposal(category, entries, self),
        Instant.now().plus(WRITE_TIMEOUT));
    if (outcome instanceof Outcome.Refused refused && !(refused.refusal() instanceof Refusal.NothingNew)) {
      throw new IOException(
          "cannot remove expired audit records of tenant " + category.tenant() + ": " + refused.refusal());
    }
    LOG.info("removed expired audit records ({}) of tenant {} from {} entries", category.kind(), category.tenant(),
        entries.size());
  }

  @Override
  public void close() {
    running.stop();
  }
}
