package io.spike.nexus.cluster;

import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Caches each member's last reported status, for responses that cannot wait for a query. Polls every two seconds, from
 * construction to {@link #close()}. Thread-safe.
 */
public final class PeerStatusCache implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

  private final RaftNode raft;
  private final Map<String, NodeStatus> statuses = new ConcurrentHashMap<>();
  /** Cached because every response includes the leader's address. */
  private final Map<String, URI> addressByName = new ConcurrentHashMap<>();
  private final RunningTask running;
  private volatile List<PeerReport> reports = List.of();
  private volatile String addresses = "";
  private volatile Map<String, DiskSpace> diskSpace = Map.of();

  /** Starts immediately. */
  public PeerStatusCache(RaftNode raft) {
    this.raft = raft;
    this.running = PeriodicTask.of("neighbours", INTERVAL, this::tick).start();
  }

  private Duration tick() throws Exception {
    List<PeerReport> peers = Await.on(raft.collectPeerReports(PEER_TIMEOUT),
        Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
    for (PeerReport peer : peers) {
      NodeStatus status = NodeStatus.decode(peer.status());
      if (peer.reachable() && !status.clientAddress().isEmpty()) {
        statuses.put(peer.id(), status);
        addressByName.put(peer.id(), URI.create(status.clientAddress()));
      }
    }
    addresses = peers.stream().map(peer -> statuses.get(peer.id())).filter(Objects::nonNull)
        .map(status -> status.zone().isEmpty()
            ? status.clientAddress()
            : status.clientAddress() + ";zone=" + status.zone())
        .collect(Collectors.joining(","));
    diskSpace = peers.stream().filter(PeerReport::reachable).collect(
        Collectors.toMap(PeerReport::id, peer -> NodeStatus.decode(peer.status()).diskSpace(), (first, _) -> first));
    reports = peers;
    return INTERVAL;
  }

  /** The members' responses to the last poll; empty before the first. */
  public List<PeerReport> reports() {
    return reports;
  }

  /** The disk space of each node that responded to the last poll. */
  Map<String, DiskSpace> diskSpace() {
    return diskSpace;
  }

  /** Polls without waiting for the interval to end. Never blocks. */
  void pollSoon() {
    running.wake();
  }

  /** The client address of the named node; empty if not yet reported. */
  public Optional<URI> address(String name) {
    return Optional.ofNullable(addressByName.get(name));
  }

  /** All reported client addresses and zones, in the format of {@link io.spike.api.Headers#MEMBERS}. */
  public String addresses() {
    return addresses;
  }

  @Override
  public void close() {
    running.stop();
  }
}
