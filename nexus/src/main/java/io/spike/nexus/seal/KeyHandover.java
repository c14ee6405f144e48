package io.spike.nexus.seal;

import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the root key from the node that restored it to sealed nodes, over the peer stream, where both sides
 * authenticate as Nexus nodes of this cluster. The receiver verifies the key-check value. Thread-safe.
 */
final class KeyHandover {

  private static final Logger LOG = LoggerFactory.getLogger(KeyHandover.class);
  private static final Duration ASK_PEERS = Duration.ofMillis(500);
  /** Long enough to load a million secret names. */
  private static final Duration TAKE = Duration.ofSeconds(20);
  private static final Duration APPLY = Duration.ofSeconds(10);

  private final EventStore store;
  private final RaftNode raft;

  KeyHandover(EventStore store, RaftNode raft) {
    this.store = store;
    this.raft = raft;
  }

  /**
   * Sends the key to every responding node that lacks it. Returns true if all members hold it, or this node no longer
   * does.
   */
  boolean pass() throws InterruptedException {
    try {
      List<PeerReport> peers = Await.on(raft.peers(ASK_PEERS), Instant.now().plus(ASK_PEERS).plus(ASK_PEERS));
      boolean all = true;
      for (PeerReport peer : peers) {
        boolean holds = peer.id().equals(raft.status().self())
            || peer.reachable() && NodeStatus.decode(peer.status()).holdsKey();
        all &= holds || peer.reachable() && give(peer.id());
      }
      return all;
    } catch (InterruptedException e) {
      throw e;
    } catch (SealedException _) {
      return true;
    } catch (Exception e) {
      LOG.warn("not all nodes have the root key yet: {}", e.getMessage());
      return false;
    }
  }

  /** A failure on one node does not stop the others. */
  private boolean give(String peer) throws InterruptedException {
    byte[] task;
    try (SecretBytes key = store.keys().rootKey().duplicate()) {
      task = new SealTask.TakeKey(store.state().sequence(), key).encode();
    }
    try {
      byte[] answer = Await.on(raft.runTask(peer, task, TAKE), Instant.now().plus(TAKE).plus(ASK_PEERS));
      boolean taken = answer.length == 1 && answer[0] == 1;
      LOG.info("node {} {} the root key", peer, taken ? "has" : "did not accept");
      return taken;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("node {} does not have the root key yet: {}", peer, e.getMessage());
      return false;
    } finally {
      Arrays.fill(task, (byte) 0);
    }
  }

  /** Unseals this node with a key from a peer, and closes the key. */
  byte[] take(SealTask.TakeKey task) {
    try (SecretBytes key = task.key()) {
      Await.on(store.log().await(task.sequence()), Instant.now().plus(APPLY));
      boolean taken = store.state().cluster() != null && store.unsealing().unseal(key.duplicate());
      return new byte[]{(byte) (taken ? 1 : 0)};
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new byte[1];
    } catch (Exception e) {
      LOG.warn("rejected a root key sent by another node: {}", e.getMessage());
      return new byte[1];
    }
  }
}
