package io.spike.nexus.journal;

import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits a node's locally buffered audit records to the replicated log before the node is removed from the cluster,
 * because it cannot submit them afterwards. Thread-safe.
 */
public final class JournalDrain {

  private static final Logger LOG = LoggerFactory.getLogger(JournalDrain.class);
  /** Peer tasks start with a type byte; those about key material use the low numbers. */
  private static final byte[] DRAIN_REQUEST = {64};
  private static final byte[] FLUSH_REQUEST = {65};
  private static final byte[] COUNTS_REQUEST = {66};

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  /** So that a node that hangs does not delay every query. */
  private static final Duration SILENT_NODE_TIMEOUT = Duration.ofMillis(250);
  private static final Duration SLOW_NODE_TIMEOUT = Duration.ofSeconds(30);
  /** Outlasts the removal, and ends by itself if the removal fails. */
  public static final Duration SYNCHRONOUS_COMMIT_PERIOD = Duration.ofMinutes(1);

  private final EventStore store;
  private final RaftNode raft;
  private final JournalTask task;
  private final Set<String> lastSilent = ConcurrentHashMap.newKeySet();

  /**
   * The result of {@link #closeCounts}.
   *
   * @param sequence the log has the counts up to this entry
   * @param silentNodes the members that may still have open counts
   */
  public record ClosedCounts(long sequence, List<String> silentNodes) {

    public static final ClosedCounts NONE = new ClosedCounts(0, List.of());
  }

  public JournalDrain(EventStore store, RaftNode raft, JournalTask task) {
    this.store = store;
    this.raft = raft;
    this.task = task;
  }

  /**
   * Drains the named member. A dead or broken node must be removable, so a failure is only recorded as a gap in the
   * audit log.
   *
   * @return whether the node has no pending records left
   */
  public boolean drain(String node, Instant deadline) throws Exception {
    try {
      if (node.equals(raft.status().self())) {
        drainThisNode();
      } else {
        Await.on(raft.runTask(node, DRAIN_REQUEST.clone(), TIMEOUT), Instant.now().plus(TIMEOUT));
      }
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("node {} cannot commit its pending access records before its removal: {}", node, e.toString());
      task.awaitCommit(
          task.reportPossibleLoss(LostJournal.of(store, node), "it could not commit them before its removal"),
          deadline);
      return false;
    }
  }

  /** Makes all members commit the records that they have now, and returns those that could not. */
  public List<String> flushAll() {
    Instant deadline = Instant.now().plus(TIMEOUT);
    String self = raft.status().self();
    Map<String, CompletableFuture<byte[]>> peers = new TreeMap<>();
    raft.members().stream().filter(node -> !node.equals(self))
        .forEach(node -> peers.put(node, raft.runTask(node, FLUSH_REQUEST.clone(), TIMEOUT)));
    // This node first, because a silent peer uses up the time.
    boolean flushed = tryFlush(self, () -> task.flushNow(deadline));
    List<String> failed = new ArrayList<>();
    peers.forEach((node, response) -> {
      if (!tryFlush(node, () -> Await.on(response, deadline))) {
        failed.add(node);
      }
    });
    // With a quorum, this node is probably only slow.
    if (!flushed && 2 * failed.size() <= peers.size()) {
      flushed = tryFlush(self, () -> task.flushNow(Instant.now().plus(SLOW_NODE_TIMEOUT)));
    }
    if (!flushed) {
      failed.addFirst(self);
    }
    return failed;
  }

  /** Makes all members commit their open counts of repeated reads. It writes nothing if there are none. */
  public ClosedCounts closeCounts() {
    Cluster cluster = store.state().cluster();
    if (cluster == null || cluster.featureLevel() < FeatureLevel.COUNTED_REPEATS) {
      return ClosedCounts.NONE;
    }
    Instant start = Instant.now();
    String self = raft.status().self();
    Map<String, CompletableFuture<byte[]>> peers = new TreeMap<>();
    raft.members().stream().filter(node -> !node.equals(self))
        .forEach(node -> peers.put(node, raft.runTask(node, COUNTS_REQUEST.clone(), TIMEOUT)));
    LongAccumulator sequence = new LongAccumulator(Math::max, 0);
    List<String> silent = new ArrayList<>();
    if (!tryFlush(self, () -> sequence.accumulate(task.closeCounts(start.plus(TIMEOUT))))) {
      silent.add(self);
    }
    peers.forEach((node, response) -> {
      // A late response counts too, or a slow node would never get the full time again.
      var _ = response.thenRun(() -> lastSilent.remove(node));
      Instant deadline = start.plus(lastSilent.contains(node) ? SILENT_NODE_TIMEOUT : TIMEOUT);
      if (!tryFlush(node, () -> sequence.accumulate(ByteBuffer.wrap(Await.on(response, deadline)).getLong()))) {
        lastSilent.add(node);
        silent.add(node);
      }
    });
    return new ClosedCounts(sequence.get(), silent);
  }

  private interface Flush {
    void run() throws Exception;
  }

  private static boolean tryFlush(String node, Flush flush) {
    try {
      flush.run();
      return true;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      LOG.debug("node {} cannot commit its pending access records", node, e);
      return false;
    }
  }

  public static boolean isDrainRequest(byte[] peerTask) {
    return Arrays.equals(peerTask, DRAIN_REQUEST) || Arrays.equals(peerTask, FLUSH_REQUEST)
        || Arrays.equals(peerTask, COUNTS_REQUEST);
  }

  /** Handles a peer's request to drain or flush this node. */
  public byte[] handleDrainRequest(byte[] peerTask) {
    try {
      if (Arrays.equals(peerTask, COUNTS_REQUEST)) {
        return ByteBuffer.allocate(8).putLong(task.closeCounts(Instant.now().plus(TIMEOUT))).array();
      }
      if (Arrays.equals(peerTask, FLUSH_REQUEST)) {
        task.flushNow(Instant.now().plus(TIMEOUT));
      } else {
        drainThisNode();
      }
      return new byte[0];
    } catch (Exception e) {
      throw new IllegalStateException("cannot commit the pending access records: " + e.getMessage(), e);
    }
  }

  private void drainThisNode() throws Exception {
    task.drain(SYNCHRONOUS_COMMIT_PERIOD, Instant.now().plus(TIMEOUT));
  }
}
