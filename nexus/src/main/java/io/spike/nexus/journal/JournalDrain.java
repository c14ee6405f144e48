package io.spike.nexus.journal;

import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a node's access records into the log before the node is removed, because it cannot submit them afterwards.
 * Thread-safe.
 */
public final class JournalDrain {

  private static final Logger LOG = LoggerFactory.getLogger(JournalDrain.class);
  /** Peer tasks start with a type byte; those about key material use the low numbers. */
  private static final byte[] REQUEST = {64};
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  /** Outlasts the removal, and ends by itself if the removal fails. */
  private static final Duration STRICT_FOR = Duration.ofMinutes(1);

  private final RaftNode raft;
  private final JournalTask task;

  public JournalDrain(RaftNode raft, JournalTask task) {
    this.raft = raft;
    this.task = task;
  }

  /** Drains the named member. A failure is only logged, because a dead or broken node must be removable. */
  public void drain(String node) throws InterruptedException {
    try {
      if (node.equals(raft.status().self())) {
        drainThisNode();
      } else {
        Await.on(raft.ask(node, REQUEST.clone(), TIMEOUT), Instant.now().plus(TIMEOUT));
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("access records that node {} has not committed will be lost with its removal: {}", node, e.toString());
    }
  }

  public static boolean isRequest(byte[] peerTask) {
    return Arrays.equals(peerTask, REQUEST);
  }

  /** Handles a peer's request to drain this node. */
  public byte[] handle() {
    try {
      drainThisNode();
      return new byte[0];
    } catch (Exception e) {
      throw new IllegalStateException("cannot commit the pending access records: " + e.getMessage(), e);
    }
  }

  private void drainThisNode() throws Exception {
    task.drain(STRICT_FOR, Instant.now().plus(TIMEOUT));
  }
}
