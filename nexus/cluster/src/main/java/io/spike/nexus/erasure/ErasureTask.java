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
import io.spike.store.log.RewriteRunner;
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
 * Erases destroyed or pruned secret values and other removed data from this node's files: rewrites the store's files,
 * renews the snapshots, waits until the Raft log that contained the values is purged, and then records the erasure in
 * the event log. Also runs on sealed nodes. The leader additionally pads the Raft log with filler entries so that every
 * node can purge it.
 *
 * <p>Files installed from another node may contain values that this node had erased. It then retracts its record and
 * erases again.
 *
 * <p>A job covers everything removed before it starts, and at most one starts per interval. Runs from construction to
 * {@link #close()}.
 */
public final class ErasureTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ErasureTask.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(500);
  private static final Duration PEER_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final RaftNode raft;
  private final String nodeName;
  private final Duration interval;
  private final RewriteRunner rewrites;
  private final LogPaddingSchedule padding;
  private final RunningTask running;
  private @Nullable Job job;
  /** The earliest start of the next job, in {@link System#nanoTime} because the wall clock may be set back. */
  private long nextStartNanos = System.nanoTime();
  /** Likewise for the next query to other nodes. */
  private long nextPeerPollNanos = nextStartNanos;
  /** The last seen ID of a transfer of files from another node; 0 if no such files remain to be erased. */
  private long fileTransferId;
  /** What this node had erased earlier; the files it kept are still clean up to this point. */
  private long previouslyErasedUpTo;
  /** True until this node has caught up on everything acknowledged before it started. */
  private volatile boolean needsCatchUp = true;
  private volatile boolean isBehindOnErasure;

  /**
   * An erasure job.
   *
   * @param target erases what entries up to this sequence number removed
   * @param index at least the index of the last Raft entry that contained them
   * @param quarantined whether to delete the files that were set aside as damaged too
   */
  private record Job(long target, long index, boolean quarantined) {}

  /**
   * Starts immediately.
   *
   * @param nodeName this node's name
   * @param interval the minimum time between the starts of two jobs
   */
  public ErasureTask(EventStore store, RaftNode raft, String nodeName, Duration interval, RewriteRunner rewrites) {
    this.rewrites = rewrites;
    this.store = store;
    this.raft = raft;
    this.nodeName = nodeName;
    this.interval = interval;
    this.padding = new LogPaddingSchedule(nodeName);
    this.running = PeriodicTask.of("erasure", POLL_INTERVAL, this::tick).afterFailure(RETRY_DELAY).onPlatformThread()
        .start();
  }

  /**
   * Why this node must not serve yet, as a clause: it has not erased values that were destroyed while it was offline
   * and that another node has erased, or it cannot tell yet. Never blocks.
   */
  public Optional<String> mustNotServeReason() {
    if (needsCatchUp) {
      return Optional.of("still checking whether values were destroyed while this node was offline");
    }
    return isBehindOnErasure || raft.files().lastFileTransferId() != 0
        ? Optional.of("destroyed values may still be in this node's files")
        : Optional.empty();
  }

  private Duration tick() throws IOException, UnavailableException, InterruptedException {
    Duration pause = needsCatchUp ? STARTUP_POLL_INTERVAL : POLL_INTERVAL;
    advance();
    return pause;
  }

  private void advance() throws IOException, UnavailableException, InterruptedException {
    Cluster cluster = store.state().cluster();
    RaftStatus status = raft.status();
    if (cluster == null || status.leader() == null) {
      return;
    }
    if (raft.files().lastFileTransferId() != fileTransferId) {
      // The files were replaced, so earlier progress no longer applies.
      fileTransferId = raft.files().lastFileTransferId();
      job = null;
      needsCatchUp = true;
    }
    if (needsCatchUp && !catchUp()) {
      return;
    }
    Map<String, Long> erasedUpToByNode = store.log().purgedSequenceByNode();
    if (job == null && isDue(cluster.lastRemovalSequence(), erasedUpToByNode)) {
      startJob();
    }
    if (status.readyLeader()) {
      padLog(erasedUpToByNode);
    } else {
      padding.clear();
    }
    if (job != null) {
      tryFinishJob(job);
    }
  }

  /** Checks once, on a state that includes every acknowledged destroy; returns false if there is no such state yet. */
  private boolean catchUp() throws IOException, InterruptedException {
    try {
      Await.on(raft.confirmRead(Instant.now().plus(CATCH_UP_TIMEOUT)),
          Instant.now().plus(CATCH_UP_TIMEOUT).plus(CATCH_UP_TIMEOUT));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("this node has not caught up yet: {}", e.getMessage());
      return false;
    }
    // The order matters: a snapshot installed after this check is reflected in the state.
    boolean installing = raft.status().installingSnapshot();
    Cluster cluster = store.state().cluster();
    if (installing || cluster == null) {
      return false;
    }
    Map<String, Long> erasedUpToByNode = store.log().purgedSequenceByNode();
    if (fileTransferId != 0 && cluster.lastRemovalSequence() == 0) {
      markInstalledFilesErased();
    }
    previouslyErasedUpTo = erasedUpToByNode.getOrDefault(nodeName, 0L);
    if (fileTransferId != 0 && previouslyErasedUpTo > 0) {
      LOG.warn("repeating erasure: this node's files came from another node and may still contain destroyed values");
      if (!recordErasure(0)) {
        return false;
      }
    }
    isBehindOnErasure = isBehind(cluster.lastRemovalSequence(), erasedUpToByNode);
    needsCatchUp = false;
    return true;
  }

  private void markInstalledFilesErased() throws IOException {
    raft.files().markReceivedFilesErased(fileTransferId);
    fileTransferId = 0;
  }

  private boolean isBehind(long lastRemovalSequence, Map<String, Long> erasedUpToByNode) {
    return erasedUpToByNode.getOrDefault(nodeName, 0L) < lastRemovalSequence && raft.members().stream()
        .filter(member -> !member.equals(nodeName))
        .anyMatch(member -> erasedUpToByNode.getOrDefault(member, 0L) >= lastRemovalSequence);
  }

  private boolean isDue(long lastRemovalSequence, Map<String, Long> erasedUpToByNode) {
    return fileTransferId != 0 || erasedUpToByNode.getOrDefault(nodeName, 0L) < lastRemovalSequence
        && System.nanoTime() - nextStartNanos >= 0;
  }

  private void startJob() throws IOException {
    long target = store.state().requireCluster().lastRemovalSequence();
    long index = store.log().lastRemovalIndex();
    LOG.info("erasing data removed by entries up to {}", target);
    store.log().purgeRemoved(rewrites);
    job = new Job(target, index, fileTransferId == 0 || previouslyErasedUpTo < target);
    nextStartNanos = System.nanoTime() + interval.toNanos();
    nextPeerPollNanos = System.nanoTime();
  }

  /** Pads the Raft log for this node's job, and for nodes that lag on one that this node has finished. */
  private void padLog(Map<String, Long> erasedUpToByNode) throws UnavailableException, InterruptedException {
    long target = job != null ? job.target : erasedUpToByNode.getOrDefault(nodeName, 0L);
    if (raft.members().stream().noneMatch(member -> erasedUpToByNode.getOrDefault(member, 0L) < target)
        || System.nanoTime() - nextPeerPollNanos < 0) {
      return;
    }
    nextPeerPollNanos = System.nanoTime() + PEER_POLL_INTERVAL.toNanos();
    Set<String> lagging = reachableNodes().stream().filter(member -> erasedUpToByNode.getOrDefault(member, 0L) < target)
        .collect(Collectors.toSet());
    if (padding.isDue(target, lagging, System.nanoTime())) {
      raft.padLog();
      padding.markPadded(lagging, System.nanoTime());
    }
  }

  /** This node and the peers that respond. */
  private Set<String> reachableNodes() throws InterruptedException {
    try {
      return Await.on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))
          .stream()
          .filter(PeerReport::reachable).map(PeerReport::id).collect(Collectors.toSet());
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot query the other nodes", e);
      return Set.of(nodeName);
    }
  }

  private void tryFinishJob(Job currentJob) throws IOException, InterruptedException {
    boolean renewed = raft.files().replaceSnapshots();
    if (!renewed || raft.files().firstLogIndex() <= currentJob.index) {
      raft.appendEmptyEntry();
      return;
    }
    if (currentJob.quarantined) {
      raft.files().deleteQuarantined();
    }
    if (recordErasure(currentJob.target)) {
      LOG.info("erased data removed by entries up to {} from this node's files", currentJob.target);
      markInstalledFilesErased();
      job = null;
      isBehindOnErasure = false;
    }
  }

  private boolean recordErasure(long target) throws InterruptedException {
    Instant deadline = Instant.now().plus(COMMIT_TIMEOUT);
    try {
      Outcome outcome = Outcome
          .decode(
              Await.on(raft.submit(store.controlProposals().recordNodeErasure(nodeName, target), deadline), deadline));
      LOG.debug("erasure up to entry {}: {}", target,
          outcome instanceof Outcome.Accepted ? "recorded" : "already recorded");
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("cannot record the erasure yet: {}", e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
