package io.spike.nexus.cluster;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether requests that need disk space must be refused. Runs from construction to {@link #close()}. */
public final class DiskReserveTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DiskReserveTask.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final RaftNode raft;
  private final PeerStatusCache peers;
  private final DiskReserve reserve;
  private final DiskQuorum quorum = new DiskQuorum();
  private final RunningTask running;
  private volatile Optional<Failure> failure = Optional.empty();

  public DiskReserveTask(RaftNode raft, PeerStatusCache peers, DiskReserve reserve) {
    this.raft = raft;
    this.peers = peers;
    this.reserve = reserve;
    this.running = PeriodicTask.of("disk-reserve", INTERVAL, this::tick).start();
  }

  /** The response to requests that need disk space; empty while they are served. Never blocks. */
  Optional<Failure> failure() {
    return failure;
  }

  boolean isNodeInReserve() {
    return reserve.isReached();
  }

  private Duration tick() {
    reserve.measure();
    Map<String, Boolean> inReserve = new HashMap<>(peers.inDiskReserve());
    inReserve.put(raft.status().self(), reserve.isReached());
    List<String> full = quorum.update(raft.members(), inReserve, System.nanoTime());
    if (full.isEmpty()) {
      failure.ifPresent(_ -> LOG.info("a quorum has disk space again; serving all requests"));
      failure = Optional.empty();
    } else {
      String message = "reads and writes are refused because the disk is nearly full on " + String.join(", ", full)
          + "; an operator must " + DiskReserve.ADVICE;
      if (failure.isEmpty()) {
        LOG.error("{}", message);
      }
      failure = Optional.of(Failure.notReady(Reason.DISK_FULL, message));
    }
    return INTERVAL;
  }

  @Override
  public void close() {
    running.stop();
  }
}
