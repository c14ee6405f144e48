package io.spike.nexus.seal;

import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares with all nodes how many recovery shards the leader of a term holds, so that the next leader can report that
 * they were lost. Holds only counts. Thread-safe.
 */
final class RestoreShardCount {

  private static final Logger LOG = LoggerFactory.getLogger(RestoreShardCount.class);
  /** The timeout for each of two rounds; a caller is waiting for the response to its shard. */
  private static final Duration ASK = Duration.ofMillis(500);
  private static final SealTask.ShardsHeld NONE = new SealTask.ShardsHeld(0, 0);

  private final RaftNode raft;
  private final AtomicReference<SealTask.ShardsHeld> heard = new AtomicReference<>(NONE);

  RestoreShardCount(RaftNode raft) {
    this.raft = raft;
  }

  /**
   * Sends the leader's count to all reachable nodes.
   *
   * @return whether any of them, or this node, knew of shards held by the leader of another term
   */
  boolean tell(long term, int shards) throws InterruptedException {
    SealTask.ShardsHeld now = new SealTask.ShardsHeld(term, shards);
    boolean another = isOfAnother(heard.getAndSet(now), term);
    try {
      for (PeerReport peer : Await.on(raft.peers(ASK), Instant.now().plus(ASK).plus(ASK))) {
        if (peer.reachable() && !peer.id().equals(raft.status().self())) {
          another |= isOfAnother(tell(peer.id(), now), term);
        }
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot notify all nodes of the restore in progress: {}", e.getMessage());
    }
    return another;
  }

  private SealTask.ShardsHeld tell(String peer, SealTask.ShardsHeld now) throws InterruptedException {
    try {
      byte[] before = Await.on(raft.runTask(peer, now.encode(), ASK), Instant.now().plus(ASK).plus(ASK));
      return SealTask.decode(before) instanceof SealTask.ShardsHeld known ? known : NONE;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot notify node {} of the restore in progress: {}", peer, e.getMessage());
      return NONE;
    }
  }

  private static boolean isOfAnother(SealTask.ShardsHeld known, long term) {
    return known.shards() > 0 && known.term() != term;
  }

  /** Records a leader's count and returns the previous one. */
  byte[] hear(SealTask.ShardsHeld told) {
    return heard.getAndSet(told).encode();
  }

  /** Resets the count when no restore is in progress. */
  void forget() {
    heard.set(NONE);
  }
}
