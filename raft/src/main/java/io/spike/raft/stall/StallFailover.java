package io.spike.raft.stall;

import io.spike.raft.membership.Members;
import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.ratis.RatisGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer requests by which a stalled node finds out whether the others can serve without it, and has one of them
 * start an election. The stalled side takes no lock of Ratis, which may hold them while it waits for the disk. Only
 * liveness depends on this class: the election follows Raft's own rules. Thread-safe.
 */
public final class StallFailover {

  private static final Logger LOG = LoggerFactory.getLogger(StallFailover.class);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);
  /** The peer runs a test, and a starved node is slow to read the response. */
  private static final Duration CPU_TEST_TIMEOUT = Duration.ofSeconds(5);

  private final PeerName self;
  private final Members members;
  private final RatisGroup group;
  private final BooleanSupplier eligible;

  /** @param eligible whether this node's status makes it eligible to lead */
  public StallFailover(PeerName self, Members members, RatisGroup group, BooleanSupplier eligible) {
    this.self = self;
    this.members = members;
    this.group = group;
    this.eligible = eligible;
  }

  /** Never fails. Omits peers that are stalled, unreachable or too old to report, so they do not count as healthy. */
  CompletableFuture<List<ProgressReport>> pollPeers() {
    return pollPeers(new byte[0], RPC_TIMEOUT, () -> {});
  }

  /** Also omits the peers that cannot get this percentage of a processor. */
  CompletableFuture<List<ProgressReport>> pollPeersWithCpu(int minPercent, Runnable onResponse) {
    return pollPeers(new byte[]{(byte) minPercent}, CPU_TEST_TIMEOUT, onResponse);
  }

  private CompletableFuture<List<ProgressReport>> pollPeers(byte[] request, Duration timeout, Runnable onResponse) {
    List<CompletableFuture<Optional<ProgressReport>>> responses = members.clients().values().stream()
        .map(client -> client.send(PeerRpc.Kind.PROGRESS, request, timeout).whenComplete((_, error) -> {
          if (!isLost(error)) {
            onResponse.run();
          }
        })
            .thenApply(content -> Optional.of(ProgressReport.decode(client.peer(), content)))
            .exceptionally(_ -> Optional.empty()))
        .toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
        .thenApply(_ -> responses.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList());
  }

  private static boolean isLost(@Nullable Throwable error) {
    return error instanceof UnavailableException failure
        && (failure.reason() == Reason.UNKNOWN_OUTCOME || failure.reason() == Reason.NO_LEADER);
  }

  /** Returns whether the peers can serve without this node. If so, and this node leads, asks one to take over. */
  boolean tryStepAside(Duration stall, List<ProgressReport> peers) {
    Optional<PeerClient> successor = ProgressReport.chooseSuccessor(stall, group.voters(), peers)
        .flatMap(peer -> Optional.ofNullable(members.client(peer.node().name())));
    long term = group.term();
    // A higher term means that an election has begun, and a second candidate would split the vote.
    if (successor.isPresent() && group.role() == Role.LEADER && peers.stream().allMatch(peer -> peer.term() <= term)) {
      // If the request is lost, the next poll repeats it.
      var _ = successor.get().send(PeerRpc.Kind.TAKE_OVER, ByteBuffer.allocate(Long.BYTES).putLong(term).array(),
          RPC_TIMEOUT);
    }
    return successor.isPresent();
  }

  ProgressReport ownReport(Duration maxRecentWait) {
    return new ProgressReport(self, group.term(), maxRecentWait, eligible.getAsBoolean(),
        Objects.requireNonNullElse(group.lastEntry(), TermIndex.valueOf(0, 0)));
  }

  /** Handles {@link PeerRpc.Kind#TAKE_OVER}. Blocks while this node saves its vote. */
  public byte[] handleTakeOver(byte[] content) {
    Optional<PeerName> leader = group.currentLeader();
    try {
      if (leader.isPresent() && group.term() == ByteBuffer.wrap(content).getLong()
          && group.startElection(leader.get())) {
        LOG.warn("leader {} has stalled; node {} is starting an election", leader.get(), self);
      }
      return new byte[0];
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start an election", e);
    }
  }
}
