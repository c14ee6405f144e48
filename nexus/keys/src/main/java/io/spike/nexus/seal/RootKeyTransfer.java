package io.spike.nexus.seal;

import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the root key from the node that restored it to sealed nodes, over the connection between peers, where both
 * sides authenticate as Nexus nodes of this cluster. The receiver verifies the key-check value. Thread-safe.
 */
final class RootKeyTransfer {

  private static final Logger LOG = LoggerFactory.getLogger(RootKeyTransfer.class);
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(500);
  /** Long enough to load a million secret names. */
  private static final Duration INSTALL_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

  private final EventStore store;
  private final RaftNode raft;

  RootKeyTransfer(EventStore store, RaftNode raft) {
    this.store = store;
    this.raft = raft;
  }

  /**
   * Sends the key to every responding node that lacks it. Returns true if all members hold it, or this node no longer
   * does.
   */
  boolean sendToAll() throws InterruptedException {
    try {
      List<PeerReport> peers = Await.on(raft.collectPeerReports(PEER_TIMEOUT),
          Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
      boolean allHaveKey = true;
      for (PeerReport peer : peers) {
        boolean hasKey = peer.id().equals(raft.status().self())
            || peer.reachable() && NodeStatus.decode(peer.status()).hasRootKey();
        allHaveKey &= hasKey || peer.reachable() && send(peer.id());
      }
      return allHaveKey;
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
  private boolean send(String peer) throws InterruptedException {
    byte[] task;
    try (SecretBytes key = RootKeyAccess.of(store).current().duplicate()) {
      task = new KeyPeerRequest.InstallKey(store.state().sequence(), key).encode();
    }
    try {
      byte[] response = Await.on(raft.runTask(peer, task, INSTALL_TIMEOUT),
          Instant.now().plus(INSTALL_TIMEOUT).plus(PEER_TIMEOUT));
      boolean accepted = response.length == 1 && response[0] == 1;
      LOG.info("node {} {} the root key", peer, accepted ? "has" : "did not accept");
      return accepted;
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
  byte[] receive(KeyPeerRequest.InstallKey task) {
    try (SecretBytes key = task.key()) {
      Await.on(store.log().await(task.sequence()), Instant.now().plus(CATCH_UP_TIMEOUT));
      boolean accepted = store.state().cluster() != null && store.sealManager().unseal(key.duplicate());
      return new byte[]{(byte) (accepted ? 1 : 0)};
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new byte[1];
    } catch (Exception e) {
      LOG.warn("rejected a root key sent by another node: {}", e.getMessage());
      return new byte[1];
    }
  }
}
