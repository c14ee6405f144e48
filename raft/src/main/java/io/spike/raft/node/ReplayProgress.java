package io.spike.raft.node;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node's progress while it is behind on committed entries, as after a crash or an absence. Thread-safe.
 */
public final class ReplayProgress {
  private static final Logger LOG = LoggerFactory.getLogger(ReplayProgress.class);
  private static final int CHECKS_PER_LOG_LINE = 5;
  private static final int CHECKS_UNTIL_STALLED = 10;
  /** A read waits about this many seconds for the node to catch up. */
  private static final int MAX_LAG_CHECKS = 8;

  private final Queue<Long> recentCommitted = new ArrayDeque<>();
  private volatile boolean farBehind;
  private long previousCommitted = -1;
  private long previousApplied = -1;
  private long start;
  private int checksBehind;
  private int checksWithoutProgress;
  private volatile Optional<String> description = Optional.empty();

  /** Call every second with Raft indexes. The node is behind if it lacks entries that the previous call knew of. */
  public synchronized void check(long applied, long committed) {
    if (applied < previousCommitted) {
      if (checksBehind == 0) {
        start = previousApplied;
      }
      long total = Math.max(committed, previousCommitted) - start;
      String text = "replaying the Raft log: " + (applied - start) + " of " + total + " entries ("
          + 100 * (applied - start) / total + "%)";
      checksWithoutProgress = checksBehind > 0 && applied == previousApplied ? checksWithoutProgress + 1 : 0;
      if (checksWithoutProgress >= CHECKS_UNTIL_STALLED) {
        text += ", with no progress for " + checksWithoutProgress + " s";
      }
      description = Optional.of(text);
      if (checksBehind++ % CHECKS_PER_LOG_LINE == 0) {
        LOG.info("{}", text);
      }
    } else if (checksBehind > 0) {
      LOG.info("replayed the Raft log up to index {}", applied);
      reset();
    }
    recentCommitted.add(committed);
    farBehind = recentCommitted.size() > MAX_LAG_CHECKS && applied < recentCommitted.remove();
    previousCommitted = committed;
    previousApplied = applied;
  }

  /** Ends the replay, for example because a snapshot takes its place. */
  public synchronized void reset() {
    previousCommitted = -1;
    checksBehind = 0;
    recentCommitted.clear();
    farBehind = false;
    description = Optional.empty();
  }

  /** Whether the node lags by so many seconds that its linearizable reads time out. */
  public boolean isFarBehind() {
    return farBehind;
  }

  /** A clause; empty unless the node was behind at the last check. */
  public Optional<String> describe() {
    return description;
  }
}
