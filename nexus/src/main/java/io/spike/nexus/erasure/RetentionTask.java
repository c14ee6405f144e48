package io.spike.nexus.erasure;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Writer;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.ExpiredRecords;
import io.spike.store.ExpiredRecords.Category;
import io.spike.store.audit.RetentionHead;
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
 * On an unsealed leader, removes access records and denials older than their tenant's retention period. Runs from
 * construction to {@link #close()}.
 *
 * <p>Like {@link PruningTask}, it runs once per day of log time, in small steps, and pauses after the process starts or
 * log time jumps. A retention change applies immediately, including to old records.
 */
public final class RetentionTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
  private static final Duration WRITE = Duration.ofSeconds(10);
  private static final Duration EVERY = Duration.ofDays(1);
  /** Log entries scanned per step. */
  private static final int ENTRIES = 1000;

  private final EventStore store;
  private final RunCondition turn;
  private final Writer writer;
  private final QuietTime quiet;
  private final Caller self;
  private final RunningTask running;
  /** The retention settings when the current scans began. */
  private Map<Category, Integer> metadata = Map.of();
  /** For each retention period in days, the entry up to which all expired records are removed. */
  private final Map<Integer, Long> done = new HashMap<>();
  /** Where today's unfinished scans end, by retention period in days. */
  private final TreeMap<Integer, Long> ends = new TreeMap<>();
  /** The log time of the next scans. */
  private long next;

  /**
   * Starts immediately.
   *
   * @param delay how long to wait after starting, and after log time jumps by more than this
   * @param self this node's SPIFFE ID
   */
  public RetentionTask(EventStore store, RaftNode raft, Writer writer, Duration delay, String self) {
    this.store = store;
    this.turn = RunCondition.ofLeaderWithKeys(store, raft);
    this.writer = writer;
    this.quiet = new QuietTime(delay, System.nanoTime());
    this.self = new Caller(self, "its time is over", "");
    this.running = PeriodicTask.of("retention", LOOK, this::look).afterFailure(AFTER_FAILURE).start();
  }

  /** Runs the next step, if any. */
  private Duration look() throws Exception {
    LogState view = store.state();
    // Followers must track log time too.
    boolean isQuiet = quiet.holds(view.logTime(), System.nanoTime());
    if (isQuiet || !turn.isMine()) {
      return LOOK;
    }
    begin(view);
    Map.Entry<Integer, Long> walk = ends.firstEntry();
    if (walk == null) {
      return LOOK;
    }
    int days = walk.getKey();
    long end = walk.getValue();
    long from = done.getOrDefault(days, 0L);
    long upTo = Math.min(end, from + ENTRIES);
    for (Map.Entry<Category, List<Long>> found : store.expired().find(metadata, days, from, upTo).entrySet()) {
      for (int at = 0; at < found.getValue().size(); at += RetentionHead.MAX_REMOVED) {
        remove(found.getKey(),
            found.getValue().subList(at, Math.min(found.getValue().size(), at + RetentionHead.MAX_REMOVED)));
      }
    }
    done.put(days, upTo);
    if (upTo >= end) {
      ends.remove(days);
    }
    return BETWEEN_STEPS;
  }

  private void begin(LogState view) {
    ExpiredRecords expired = store.expired();
    Map<Category, Integer> now = expired.retentionDays();
    if (!now.equals(metadata)) {
      metadata = now;
      done.clear();
      next = 0;
    }
    if (view.logTime() >= next) {
      ends.clear();
      for (int days : new TreeSet<>(metadata.values())) {
        long end = expired.end(view, days);
        if (end > done.getOrDefault(days, 0L)) {
          ends.put(days, end);
        }
      }
      next = view.logTime() + EVERY.toNanos();
    }
  }

  private void remove(Category place, List<Long> entries) throws Exception {
    Outcome outcome = writer.control(() -> store.expired().propose(place, entries, self), Instant.now().plus(WRITE));
    if (outcome instanceof Outcome.Refused refused && !(refused.refusal() instanceof Refusal.NothingNew)) {
      throw new IOException(
          "cannot remove expired audit records of tenant " + place.tenant() + ": " + refused.refusal());
    }
    LOG.info("removed expired audit records ({}) of tenant {} from {} entries", place.kind(), place.tenant(),
        entries.size());
  }

  @Override
  public void close() {
    running.stop();
  }
}
