package io.spike.nexus.erasure;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Writer;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this node leads and is unsealed: has values pruned that no reader was given for the history time. Runs from
 * construction to {@link #close()}.
 *
 * <p>Once a day of log time, since every removal makes all nodes rewrite their files, and in small steps over the log's old
 * entries, going on where it ended the day before. A node that leads for the first time since its start begins with the
 * first entry.
 *
 * <p>What is pruned does not come back. So nothing is for a while after the start of the process, and after log time leapt: an
 * old backup may have been put back to save what was hidden, or a clock may be wrong.
 */
public final class PruningTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PruningTask.class);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
  private static final Duration WRITE = Duration.ofSeconds(10);
  private static final Duration EVERY = Duration.ofDays(1);
  /** Of the log, that one step goes over. */
  private static final int ENTRIES = 1000;
  /** Of one proposal, so that it holds nobody up: apply looks at each value. */
  private static final int SECRETS = 10;

  private final EventStore store;
  private final RunCondition turn;
  private final Writer writer;
  private final QuietTime quiet;
  private final Caller self;
  private final RunningTask running;
  /** Up to here all is pruned, or was not due. */
  private long done;
  /** Where this day's walk ends. */
  private long end;
  /** Log time of the next one. */
  private long next;

  /**
   * Starts at once.
   *
   * @param delay how long it waits after its start, and after log time went on by more than that at once
   * @param self this node's SPIFFE ID
   */
  public PruningTask(EventStore store, RaftNode raft, Writer writer, Duration delay, String self) {
    this.store = store;
    this.turn = RunCondition.ofLeaderWithKeys(store, raft);
    this.writer = writer;
    this.quiet = new QuietTime(delay, System.nanoTime());
    this.self = new Caller(self, "the history time is over", "");
    this.running = PeriodicTask.of("pruning", LOOK, this::look).afterFailure(AFTER_FAILURE).start();
  }

  /** One step, if there is one. */
  private Duration look() throws Exception {
    LogState view = store.state();
    // It has to see log time whoever leads.
    boolean isQuiet = quiet.holds(view.logTime(), System.nanoTime());
    if (isQuiet || !turn.isMine()) {
      return LOOK;
    }
    if (done >= end && view.logTime() >= next) {
      end = store.prunable().end(view);
      next = view.logTime() + EVERY.toNanos();
    }
    if (done >= end) {
      return LOOK;
    }
    PrunableValues.Step step = store.prunable().step(done, end, ENTRIES);
    for (Map.Entry<Integer, List<Mutation>> mutations : step.mutations().entrySet()) {
      List<Mutation> all = mutations.getValue();
      for (int from = 0; from < all.size(); from += SECRETS) {
        prune(mutations.getKey(), all.subList(from, Math.min(all.size(), from + SECRETS)));
      }
    }
    done = step.upTo();
    return BETWEEN_STEPS;
  }

  /** All of them or none: where one was changed meanwhile it is refused, and the step is taken anew. */
  private void prune(int tenant, List<Mutation> mutations) throws Exception {
    writer.write(UUID.randomUUID().toString(), mutations, Instant.now().plus(WRITE),
        _ -> new Writer.Authorized(tenant, self));
    LOG.info("pruned old values of {} secrets of tenant {}", mutations.size(), tenant);
  }

  @Override
  public void close() {
    running.stop();
  }
}
