package io.spike.nexus.cluster;

import io.spike.api.SealState;
import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.log.LogStore;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns before the disk fills up, and transfers leadership from a node with a nearly full disk to one with space. Runs
 * from construction to {@link #close()}.
 */
public final class DiskSpaceTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceTask.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final RaftNode raft;
  private final TransferCandidates candidates;
  private final File dataDirectory;
  private final LogStore log;
  private final DiskForecast forecast = new DiskForecast();
  private final RunningTask running;
  private volatile Optional<String> warning = Optional.empty();
  private volatile long freeBytes = -1;
  private volatile long secondsUntilFull = -1;

  /** Starts immediately, and forecasts from free space and the growth of {@code log}. */
  public DiskSpaceTask(RaftNode raft, TransferCandidates candidates, Path data, LogStore log) {
    this.log = log;
    this.raft = raft;
    this.candidates = candidates;
    this.dataDirectory = data.toFile();
    this.running = PeriodicTask.every("disk", INTERVAL, this::tick).start();
  }

  /** A warning about this node's disk, as a clause; empty while there is ample space. Never blocks. */
  public Optional<String> warning() {
    return warning;
  }

  /** Usable disk space in bytes; -1 before the first check. Never blocks. */
  public long freeBytes() {
    return freeBytes;
  }

  /** The forecast that {@link #warning} uses; -1 if there is none. Never blocks. */
  public long secondsUntilFull() {
    return secondsUntilFull;
  }

  private void tick() throws Exception {
    freeBytes = dataDirectory.getUsableSpace();
    StoreGrowth.of(log, Instant.now()).ifPresent(store -> {
      forecast.setStoreGrowth(store.bytesPerDay());
      forecast.setLimited(store.limited());
    });
    forecast.setReserve(DiskReserve.bytesFor(dataDirectory.getTotalSpace()));
    forecast.addSample(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()), freeBytes, dataDirectory.getTotalSpace());
    secondsUntilFull = forecast.timeUntilFull().map(Duration::toSeconds).orElse(-1L);
    Optional<String> currentWarning = forecast.warning().map(text -> text + ": " + DiskReserve.ADVICE);
    if (currentWarning.isPresent() && warning.isEmpty()) {
      LOG.warn("{}: {}", dataDirectory, currentWarning.get());
    }
    warning = currentWarning;
    if (forecast.isNearlyFull() && raft.status().role() == Role.LEADER) {
      transferLeadership();
    }
  }

  /** Transfers leadership to a node with no warnings. */
  private void transferLeadership() throws Exception {
    String self = raft.status().self();
    List<PeerReport> healthy = Await
        .on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))
        .stream()
        .filter(peer -> peer.reachable() && !peer.id().equals(self)).filter(peer -> {
          NodeStatus status = NodeStatus.decode(peer.status());
          return status.sealState() == SealState.UNSEALED && status.problems().isEmpty();
        }).toList();
    Optional<PeerReport> candidate = candidates.chooseBest(healthy);
    if (candidate.isPresent()) {
      LOG.warn("{} is nearly full; transferring leadership to {}", dataDirectory, candidate.get().id());
      Await.on(raft.transferLeadership(candidate.get().id(), TRANSFER_TIMEOUT),
          Instant.now().plus(TRANSFER_TIMEOUT).plus(PEER_TIMEOUT));
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
