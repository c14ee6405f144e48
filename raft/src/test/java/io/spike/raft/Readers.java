package io.spike.raft;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * Reads continuously on every node, in every mode. A read is stale if it misses a write that any node acknowledged
 * before the read began.
 */
final class Readers implements AutoCloseable {

  /** The read mode. The first two must never be stale. */
  enum Mode {
    /** After a quorum round, on the leader or by waiting for the leader's position. */
    CONFIRMED,
    /** After the replica has applied the last acknowledged write. */
    AT_LEAST,
    /** Without waiting. */
    LOCAL,
    /** Through Ratis' own linearizable reads. */
    RATIS
  }

  /** The number of acknowledged requests, and the Raft index of the last one. */
  record Acknowledged(int size, long index) {}

  /** The results of the reads in one mode. */
  static final class Count {
    final LongAdder served = new LongAdder();
    final LongAdder rejected = new LongAdder();
    final LongAdder stale = new LongAdder();

    @Override
    public String toString() {
      return stale + " stale of " + served + " served, " + rejected + " rejected";
    }
  }

  private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

  private final TestCluster cluster;
  private final ClientId client = ClientId.randomId();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> tasks = new ArrayList<>();
  private final Map<Mode, Count> counts = new EnumMap<>(Mode.class);
  private volatile Acknowledged floor = new Acknowledged(0, -1);
  private volatile boolean stop;

  Readers(TestCluster cluster) {
    this.cluster = cluster;
    Arrays.stream(Mode.values()).forEach(mode -> counts.put(mode, new Count()));
    for (String node : cluster.names()) {
      for (Mode mode : Mode.values()) {
        tasks.add(threads.submit(() -> readOn(node, mode)));
      }
    }
  }

  /** Writes and records the acknowledgement. Not thread-safe. */
  void write(String node, String id) {
    int size = cluster.write(node, id);
    // The leader may have changed. Once this node has the write, its applied index is an upper bound for it.
    org.awaitility.Awaitility.await().atMost(java.time.Duration.ofSeconds(30)).pollInterval(1, TimeUnit.MILLISECONDS)
        .until(() -> cluster.replica(node).size() >= size);
    floor = new Acknowledged(Math.max(floor.size, size), cluster.node(node).status().appliedIndex());
  }

  Acknowledged floor() {
    return floor;
  }

  Count of(Mode mode) {
    return counts.getOrDefault(mode, new Count());
  }

  private void readOn(String node, Mode mode) {
    Count count = of(mode);
    while (!stop) {
      Acknowledged before = floor;
      try {
        int seen = read(node, mode, before);
        count.served.increment();
        if (seen < before.size) {
          count.stale.increment();
        }
      } catch (ExecutionException | TimeoutException | java.io.IOException | NoSuchElementException _) {
        count.rejected.increment();
      } catch (InterruptedException _) {
        return;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private int read(String node, Mode mode, Acknowledged before)
      throws ExecutionException, InterruptedException, TimeoutException, java.io.IOException {
    Instant deadline = Instant.now().plusMillis(300);
    RaftNode raftNode = cluster.node(node);
    FileReplica replica = cluster.replica(node);
    switch (mode) {
      case CONFIRMED -> raftNode.confirmRead(deadline).get();
      case AT_LEAST -> raftNode.awaitApplied(before.index, deadline).get();
      case LOCAL -> {
      }
      case RATIS -> ratis(node);
    }
    int seen = replica.size();
    if (cluster.node(node) != raftNode || cluster.replica(node) != replica) {
      throw new NoSuchElementException("node " + node + " restarted during the read");
    }
    return seen;
  }

  private void ratis(String node)
      throws ExecutionException, InterruptedException, TimeoutException, java.io.IOException {
    RaftServer server = cluster.node(node).ratis();
    RaftClientReply reply = server.submitClientRequestAsync(RaftClientRequest.newBuilder().setClientId(client)
        .setCallId(System.nanoTime()).setServerId(server.getId())
        .setGroupId(RaftGroupId.valueOf(cluster.settings(node).groupId()))
        .setType(RaftClientRequest.readRequestType()).setMessage(Message.EMPTY).build()).get(1, TimeUnit.SECONDS);
    if (!reply.isSuccess()) {
      throw new ExecutionException(reply.getException());
    }
  }

  /** Waits until a read in this mode that began after this call has completed on some node. */
  void awaitReads(Mode mode) {
    long before = of(mode).served.sum();
    org.awaitility.Awaitility.await().atMost(java.time.Duration.ofSeconds(30))
        .until(() -> of(mode).served.sum() > before + 2L * cluster.names().size());
  }

  @Override
  public void close() throws ExecutionException, InterruptedException {
    stop = true;
    for (Future<?> task : tasks) {
      task.get();
    }
    threads.close();
  }
}
