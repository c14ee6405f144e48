package io.spike.nexus.shipping;

import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.proto.AppliedBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The requests between nodes: a type byte and a sequence. Thread-safe. */
record ShippingPeers(RaftNode raft) {

  /** Returns the {@link ChainState}, and has the entries up to the sequence uploaded without delay. */
  static final byte POLL = 80;
  /** Returns the batches that follow the sequence. */
  static final byte FETCH = 81;
  private static final Logger LOG = LoggerFactory.getLogger(ShippingPeers.class);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(3);

  static boolean isRequest(byte[] task) {
    return task.length == 1 + Long.BYTES && (task[0] == POLL || task[0] == FETCH);
  }

  /** Empty if no other node leads and responds. */
  Optional<ChainState> pollLeader(long wanted) throws IOException, InterruptedException {
    RaftStatus status = raft.status();
    String leader = status.leader();
    Optional<byte[]> response = leader == null || leader.equals(status.self())
        ? Optional.empty()
        : send(leader, POLL, wanted, POLL_TIMEOUT);
    return response.isEmpty() ? Optional.empty() : Optional.of(ChainState.decode(response.get()));
  }

  /** Empty if no peer that responds has the next batch. */
  List<AppliedBatch> fetchAfter(long sequence) throws IOException, InterruptedException {
    for (String peer : raft.members()) {
      byte[] response = peer.equals(raft.status().self())
          ? new byte[0]
          : send(peer, FETCH, sequence, FETCH_TIMEOUT).orElse(new byte[0]);
      if (response.length > 0) {
        return AppliedBatches.parseFrom(response).getBatchesList();
      }
    }
    return List.of();
  }

  private Optional<byte[]> send(String peer, byte type, long sequence, Duration timeout) throws InterruptedException {
    try {
      return Optional.of(
          Await.on(
              raft.runTask(peer, ByteBuffer.allocate(1 + Long.BYTES).put(type).putLong(sequence).array(), timeout)));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.debug("node {} did not respond about continuous backup: {}", peer, e.toString());
      return Optional.empty();
    }
  }
}
