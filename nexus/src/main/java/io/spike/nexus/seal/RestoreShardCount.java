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
 * How many recovery shards the leader of which term holds, as all nodes know it: whoever leads next can say that what was given
 * before is gone. Counts alone, no shard. Thread-safe.
 */
final class RestoreShardCount {

  private static final Logger LOG = LoggerFactory.getLogger(RestoreShardCount.class);
  /** For each of two rounds; somebody waits for the answer to a shard. */
  private static final Duration ASK = Duration.ofMillis(500);
  private static final SealTask.ShardsHeld NONE = new SealTask.ShardsHeld(0, 0);

  private final RaftNode raft;
  private final AtomicReference<SealTask.ShardsHeld> heard = new AtomicReference<>(NONE);

  RestoreShardCount(RaftNode raft) {
    this.raft = raft;
  }

  /**
   * The leader tells the nodes that it reaches what it holds.
   *
   * @return whether one of them, or this one, knew of shards that a leader of another term held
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
      LOG.debug("not all nodes know of the restore under way: {}", e.getMessage());
    }
    return another;
  }

  private SealTask.ShardsHeld tell(String peer, SealTask.ShardsHeld now) throws InterruptedException {
    try {
      byte[] before = Await.on(raft.ask(peer, now.encode(), ASK), Instant.now().plus(ASK).plus(ASK));
      return SealTask.decode(before) instanceof SealTask.ShardsHeld known ? known : NONE;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("node {} does not know of the restore under way: {}", peer, e.getMessage());
      return NONE;
    }
  }

  private static boolean isOfAnother(SealTask.ShardsHeld known, long term) {
    return known.shards() > 0 && known.term() != term;
  }

  /** What a leader tells; the answer is what was known before. */
  byte[] hear(SealTask.ShardsHeld told) {
    return heard.getAndSet(told).encode();
  }

  /** Nothing is being restored any more. */
  void forget() {
    heard.set(NONE);
  }
}
