package io.spike.nexus.cluster;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.DiskSpace.Level;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.log.LogStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the disk space of a quorum, and whether reads must be refused. Runs from construction to {@link #close()}. */
public final class DiskReserveTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DiskReserveTask.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration SHORT_INTERVAL = Duration.ofMillis(100);

  private final RaftNode raft;
  private final PeerStatusCache peers;
  private final DiskReserve reserve;
  private final LogStore log;
  private final DiskQuorum quorum = new DiskQuorum();
  private final RunningTask running;
  private volatile DiskSpace quorumSpace = DiskSpace.AMPLE;
  private volatile Optional<Failure> failure = Optional.empty();
  private volatile Optional<String> warning = Optional.empty();

  public DiskReserveTask(RaftNode raft, PeerStatusCache peers, DiskReserve reserve, LogStore log) {
    this.raft = raft;
    this.peers = peers;
    this.reserve = reserve;
    this.log = log;
    this.running = PeriodicTask.of("disk-reserve", INTERVAL, this::tick).start();
  }

  /** The response to requests that need disk space, reads included; empty while reads are served. Never blocks. */
  Optional<Failure> failure() {
    return failure;
  }

  /** What is refused, as a clause. */
  Optional<String> warning() {
    return warning;
  }

  DiskSpace nodeSpace() {
    return reserve.space();
  }

  DiskSpace quorumSpace() {
    return quorumSpace;
  }

  private Duration tick() {
    DiskSpace own = reserve.measure(log.databaseLoad().map(LogStore.DatabaseLoad::unflushedBytes).orElse(0L));
    if (own.level() != quorumSpace.level()) {
      // Disks fill together, and a fast writer could pass a level before the next regular poll.
      peers.pollSoon();
    }
    Map<String, DiskSpace> responses = new HashMap<>(peers.diskSpace());
    responses.put(raft.status().self(), own);
    DiskSpace space = quorum.update(raft.members(), responses, System.nanoTime());
    quorumSpace = space;
    if (space.hasReached(Level.EXHAUSTED) || (space.hasReached(Level.RESERVE) && log.storage().sizeLimit() == 0)) {
      refuseReads();
    } else {
      serveReads(space);
    }
    return reserve.needsFrequentChecks() ? SHORT_INTERVAL : INTERVAL;
  }

  private void refuseReads() {
    String message = "reads and writes are refused because the disk is nearly full on "
        + String.join(", ", quorum.membersAt(Level.RESERVE)) + "; an operator must " + DiskReserve.ADVICE;
    if (failure.isEmpty()) {
      LOG.error("{}", message);
    }
    failure = Optional.of(Failure.notReady(Reason.DISK_FULL, message));
    warning = Optional.of("refusing reads and writes until a quorum has disk space");
  }

  private void serveReads(DiskSpace space) {
    Optional<String> next = space.hasReached(Level.LOW)
        ? Optional.of("refusing the writes of " + (space.hasReached(Level.READ_ONLY) ? "all" : "the fastest-growing")
            + " tenants until a quorum has disk space ('spike tenant usage' shows their sizes)")
        : Optional.empty();
    if (!next.equals(warning)) {
      next.ifPresentOrElse(text -> LOG.warn("{}", text),
          () -> LOG.info("a quorum has disk space again; serving all requests"));
    }
    failure = Optional.empty();
    warning = next;
  }

  @Override
  public void close() {
    running.stop();
  }
}
