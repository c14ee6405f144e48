package io.spike.nexus.erasure;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Writer;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.ExpiredRecords;
import io.spike.store.ExpiredRecords.Place;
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
 * While this node leads and is unsealed: has records of answers and denials removed that are older than their tenant keeps them. Runs from
 * construction to {@link #close()}.
 *
 * <p>It does so as {@link PruningTask} does with old values: once a day of log time, in small steps, and not for a while after the start of
 * the process or a leap of log time. What is set for a tenant counts at once, for old records too.
 */
public final class RetentionTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
  private static final Duration WRITE = Duration.ofSeconds(10);
  private static final Duration EVERY = Duration.ofDays(1);
  /** Of the log, that one step goes over. */
  private static final int ENTRIES = 1000;

  private final EventStore store;
  private final RunCondition turn;
  private final Writer writer;
  private final QuietTime quiet;
  private final Caller self;
  private final RunningTask running;
  /** What was set when the walks below began. */
  private Map<Place, Integer> terms = Map.of();
  /** For each number of days, the entry up to which nothing is left that is older. */
  private final Map<Integer, Long> done = new HashMap<>();
  /** Where today's walks end, by their days; those that have ended are missing. */
  private final TreeMap<Integer, Long> ends = new TreeMap<>();
  /** Log time of the next ones. */
  private long next;

  /**
   * Starts at once.
   *
   * @param delay how long it waits after its start, and after log time went on by more than that at once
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

  /** One step, if there is one. */
  private Duration look() throws Exception {
    LogState view = store.state();
    // It has to see log time whoever leads.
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
    for (Map.Entry<Place, List<Long>> found : store.expired().find(terms, days, from, upTo).entrySet()) {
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
    Map<Place, Integer> now = expired.terms();
    if (!now.equals(terms)) {
      terms = now;
      done.clear();
      next = 0;
    }
    if (view.logTime() >= next) {
      ends.clear();
      for (int days : new TreeSet<>(terms.values())) {
        long end = expired.end(view, days);
        if (end > done.getOrDefault(days, 0L)) {
          ends.put(days, end);
        }
      }
      next = view.logTime() + EVERY.toNanos();
    }
  }

  private void remove(Place place, List<Long> entries) throws Exception {
    Outcome outcome = writer.control(() -> store.expired().propose(place, entries, self), Instant.now().plus(WRITE));
    if (outcome instanceof Outcome.Refused refused && !(refused.refusal() instanceof Refusal.NothingNew)) {
      throw new IOException("old records of tenant " + place.tenant() + " stay: " + refused.refusal());
    }
    LOG.info("removed old {} of tenant {} from {} entries", place.which(), place.tenant(), entries.size());
  }

  @Override
  public void close() {
    running.stop();
  }
}
