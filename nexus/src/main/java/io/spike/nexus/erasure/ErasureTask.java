package io.spike.nexus.erasure;

import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rids this node's files of the values that entries of the log removed: rewrites the store's files, renews the snapshots,
 * waits until the Raft log that brought them is purged, and then says so in the log. Sealed nodes do it too. As leader it
 * also fills the Raft log so that it can be purged everywhere.
 *
 * <p>Files that came from another node may hold what this one has erased: then it takes back what it said, and erases again.
 *
 * <p>A job covers everything removed until it starts, and jobs start at most once an interval. Runs from construction
 * to {@link #close()}.
 */
public final class ErasureTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ErasureTask.class);
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration FIRST_LOOK = Duration.ofMillis(50);
  private static final Duration CONFIRM = Duration.ofSeconds(2);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
  private static final Duration ASK_PEERS = Duration.ofMillis(500);
  private static final Duration BETWEEN_ASKING = Duration.ofSeconds(2);
  private static final Duration RECORD = Duration.ofSeconds(5);

  private final EventStore store;
  private final RaftNode raft;
  private final String self;
  private final Duration interval;
  private final LogPaddingSchedule fillings;
  private final RunningTask running;
  private @Nullable Job job;
  /** Before that no job starts, as {@link System#nanoTime} counts; the clock of the machine may be set back. */
  private long nextStart = System.nanoTime();
  /** The same of asking the other nodes. */
  private long nextAsking = nextStart;
  /** As {@link RaftNode#inherited} said when it was last looked at. */
  private long inherited;
  /** What this node had erased before: what it has kept of its own files is as clean as they were. */
  private long erasedBefore;
  /** Until this node knows all that was acknowledged before it started, it does not know what it missed. */
  private volatile boolean unaware = true;
  private volatile boolean behind;

  /**
   * What is erased.
   *
   * @param target what entries up to this sequence removed
   * @param index of the last Raft entry that brought them, or above
   * @param setAside what was kept of files that were damaged or given up, too
   */
  private record Job(long target, long index, boolean setAside) {}

  /**
   * Starts at once.
   *
   * @param self this node's name
   * @param interval the least time between the starts of two jobs
   */
  public ErasureTask(EventStore store, RaftNode raft, String self, Duration interval) {
    this.store = store;
    this.raft = raft;
    this.self = self;
    this.interval = interval;
    this.fillings = new LogPaddingSchedule(self);
    this.running = PeriodicTask.of("erasure", LOOK, this::look).afterFailure(AFTER_FAILURE).asHeavy().start();
  }

  /**
   * Why this node must not serve yet, one clause: another node has erased what was destroyed while this one was away, and it
   * has not, or it cannot tell yet. Never blocks.
   */
  public Optional<String> obstacle() {
    if (unaware) {
      return Optional.of("it is not yet known whether values were destroyed while this node was away");
    }
    return behind || raft.files().inherited() != 0
        ? Optional.of("values that were destroyed may still be in its files")
        : Optional.empty();
  }

  private Duration look() throws IOException, UnavailableException, InterruptedException {
    Duration pause = unaware ? FIRST_LOOK : LOOK;
    goOn();
    return pause;
  }

  private void goOn() throws IOException, UnavailableException, InterruptedException {
    Cluster cluster = store.state().cluster();
    RaftStatus status = raft.status();
    if (cluster == null || status.leader() == null) {
      return;
    }
    if (raft.files().inherited() != inherited) {
      // What was done so far was done to other files.
      inherited = raft.files().inherited();
      job = null;
      unaware = true;
    }
    if (unaware && !learn()) {
      return;
    }
    Map<String, Long> erased = store.log().erasures();
    if (job == null && isDue(cluster.removed(), erased)) {
      start();
    }
    if (status.ready()) {
      fill(erased);
    } else {
      fillings.clear();
    }
    if (job != null) {
      finish(job);
    }
  }

  /** Looks once, at a state that holds every destroy acknowledged before; false when there is none yet. */
  private boolean learn() throws IOException, InterruptedException {
    try {
      Await.on(raft.confirmRead(Instant.now().plus(CONFIRM)), Instant.now().plus(CONFIRM).plus(CONFIRM));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("this node is not current yet: {}", e.getMessage());
      return false;
    }
    // In this order: a snapshot that took the store's place since then is in the state.
    boolean installing = raft.status().installing();
    Cluster cluster = store.state().cluster();
    if (installing || cluster == null) {
      return false;
    }
    Map<String, Long> erased = store.log().erasures();
    if (inherited != 0 && cluster.removed() == 0) {
      forgetInherited();
    }
    erasedBefore = erased.getOrDefault(self, 0L);
    if (inherited != 0 && erasedBefore > 0) {
      LOG.warn("files of this node came from another one, which may not have erased what was destroyed: erased again");
      if (!record(0)) {
        return false;
      }
    }
    behind = isBehind(cluster.removed(), erased);
    unaware = false;
    return true;
  }

  private void forgetInherited() throws IOException {
    raft.files().inheritanceErased(inherited);
    inherited = 0;
  }

  private boolean isBehind(long removed, Map<String, Long> erased) {
    return erased.getOrDefault(self, 0L) < removed && raft.members().stream()
        .filter(member -> !member.equals(self)).anyMatch(member -> erased.getOrDefault(member, 0L) >= removed);
  }

  private boolean isDue(long removed, Map<String, Long> erased) {
    return inherited != 0 || erased.getOrDefault(self, 0L) < removed
        && System.nanoTime() - nextStart >= 0;
  }

  private void start() throws IOException {
    long target = store.state().initialized().removed();
    long index = store.log().removedBy();
    LOG.info("erasing what entries up to {} removed", target);
    store.log().dropRemoved();
    job = new Job(target, index, inherited == 0 || erasedBefore < target);
    nextStart = System.nanoTime() + interval.toNanos();
    nextAsking = System.nanoTime();
  }

  /** Fills for this node's own job, and for nodes that are late with one that this node has done. */
  private void fill(Map<String, Long> erased) throws UnavailableException, InterruptedException {
    long target = job != null ? job.target : erased.getOrDefault(self, 0L);
    if (raft.members().stream().noneMatch(member -> erased.getOrDefault(member, 0L) < target)
        || System.nanoTime() - nextAsking < 0) {
      return;
    }
    nextAsking = System.nanoTime() + BETWEEN_ASKING.toNanos();
    Set<String> late = reachable().stream().filter(member -> erased.getOrDefault(member, 0L) < target)
        .collect(Collectors.toSet());
    if (fillings.isDue(target, late, System.nanoTime())) {
      raft.fillLog();
      fillings.filled(late, System.nanoTime());
    }
  }

  /** This node, and those that answer. */
  private Set<String> reachable() throws InterruptedException {
    try {
      return Await.on(raft.peers(ASK_PEERS), Instant.now().plus(ASK_PEERS).plus(ASK_PEERS)).stream()
          .filter(PeerReport::reachable).map(PeerReport::id).collect(Collectors.toSet());
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("the other nodes were not asked", e);
      return Set.of(self);
    }
  }

  private void finish(Job now) throws IOException, InterruptedException {
    boolean renewed = raft.files().renewSnapshots();
    if (!renewed || raft.files().firstInLog() <= now.index) {
      raft.advance();
      return;
    }
    if (now.setAside) {
      raft.files().deleteSetAside();
    }
    if (record(now.target)) {
      LOG.info("what entries up to {} removed is in no file of this node", now.target);
      forgetInherited();
      job = null;
      behind = false;
    }
  }

  private boolean record(long target) throws InterruptedException {
    Instant deadline = Instant.now().plus(RECORD);
    try {
      Outcome outcome = Outcome
          .decode(Await.on(raft.submit(store.control().erasure(self, target), deadline), deadline));
      LOG.debug("erasure up to entry {}: {}", target,
          outcome instanceof Outcome.Accepted ? "recorded" : "on record already");
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("the erasure is not on record yet: {}", e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
