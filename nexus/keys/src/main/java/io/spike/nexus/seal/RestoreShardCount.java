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
 * While operators submit Shamir shards to restore the root key, broadcasts how many the leader holds, so that the next
 * leader can report that they were lost. Holds only counts. Thread-safe.
 */
final class RestoreShardCount {

  private static final Logger LOG = LoggerFactory.getLogger(RestoreShardCount.class);
  /** The timeout for each of two rounds; a caller is waiting for the response to its shard. */
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(500);
  private static final KeyPeerRequest.ShardsHeld NONE = new KeyPeerRequest.ShardsHeld(0, 0);

  private final RaftNode raft;
  private final AtomicReference<KeyPeerRequest.ShardsHeld> lastCount = new AtomicReference<>(NONE);

  RestoreShardCount(RaftNode raft) {
    this.raft = raft;
  }

  /**
   * Sends the leader's count to all reachable nodes.
   *
   * @return whether any of them, or this node, knew of shards held by the leader of another term
   */
  boolean publish(long term, int shards) throws InterruptedException {
    KeyPeerRequest.ShardsHeld currentCount = new KeyPeerRequest.ShardsHeld(term, shards);
    boolean knownFromOtherTerm = isFromOtherTerm(lastCount.getAndSet(currentCount), term);
    try {
      for (PeerReport peer : Await.on(raft.collectPeerReports(PEER_TIMEOUT),
          Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))) {
        if (peer.reachable() && !peer.id().equals(raft.status().self())) {
          knownFromOtherTerm |= isFromOtherTerm(publish(peer.id(), currentCount), term);
        }
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot notify all nodes of the restore in progress: {}", e.getMessage());
    }
    return knownFromOtherTerm;
  }

  private KeyPeerRequest.ShardsHeld publish(String peer, KeyPeerRequest.ShardsHeld currentCount)
      throws InterruptedException {
    try {
      byte[] before = Await.on(raft.runTask(peer, currentCount.encode(), PEER_TIMEOUT),
          Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
      return KeyPeerRequest.decode(before) instanceof KeyPeerRequest.ShardsHeld known ? known : NONE;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("cannot notify node {} of the restore in progress: {}", peer, e.getMessage());
      return NONE;
    }
  }

  private static boolean isFromOtherTerm(KeyPeerRequest.ShardsHeld known, long term) {
    return known.shards() > 0 && known.term() != term;
  }

  /** Records a leader's count and returns the previous one. */
  byte[] receive(KeyPeerRequest.ShardsHeld count) {
    return lastCount.getAndSet(count).encode();
  }

  /** Resets the count when no restore is in progress. */
  void reset() {
    lastCount.set(NONE);
  }
}
