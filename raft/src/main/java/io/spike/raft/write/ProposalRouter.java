package io.spike.raft.write;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerRpc;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes proposals (encoded write requests) to the current leader, with retries. Thread-safe. */
public final class ProposalRouter {

  private final String self;
  private final Map<String, PeerClient> clients;
  private final Batcher batcher;
  private final RequestRetrier retrier;
  private final Supplier<@Nullable String> leader;
  private final BooleanSupplier closing;

  /**
   * @param self this node's name
   * @param clients clients of the other members, by name
   * @param batcher receives proposals while this node is the leader
   * @param leader the leader's name, as far as this node knows
   * @param closing whether this node is shutting down
   */
  public ProposalRouter(String self, Map<String, PeerClient> clients, Batcher batcher, RequestRetrier retrier,
      Supplier<@Nullable String> leader, BooleanSupplier closing) {
    this.self = self;
    this.clients = clients;
    this.batcher = batcher;
    this.retrier = retrier;
    this.leader = leader;
    this.closing = closing;
  }

  public CompletableFuture<byte[]> submit(byte[] proposal, Instant deadline) {
    return retrier.run(Deadline.at(deadline), limit -> propose(proposal, limit), this::isRetryable);
  }

  private CompletableFuture<byte[]> propose(byte[] proposal, Duration limit) {
    String leaderName = leader.get();
    if (closing.getAsBoolean()) {
      return failed(Reason.CLOSED, "this node is shutting down");
    }
    if (self.equals(leaderName)) {
      return batcher.submit(proposal);
    }
    PeerClient client = leaderName == null ? null : clients.get(leaderName);
    if (client == null) {
      return failed(Reason.NO_LEADER, "no leader is known");
    }
    if (proposal.length > Batcher.MAX_PROPOSAL_BYTES) {
      return batcher.submit(proposal);
    }
    CompletableFuture<byte[]> response = client.send(PeerRpc.Kind.PROPOSE, proposal, limit);
    String currentLeader = leader.get();
    if (currentLeader != null && !currentLeader.equals(leaderName)) {
      // The leader change was signalled before this request was registered, so abandon it now.
      client.abandonProposals();
    }
    return response;
  }

  /** Whether another attempt may help. */
  public boolean isRetryable(UnavailableException failure) {
    return switch (failure.reason()) {
      case NO_LEADER, NOT_LEADER, NO_MAJORITY, UNKNOWN_OUTCOME -> true;
      // Another node's shutdown is no reason to give up; if it is this node's, the next attempt reports that.
      case CLOSED -> !closing.getAsBoolean();
      case OVERLOADED, TOO_LARGE, LAGGING -> false;
    };
  }

  private static CompletableFuture<byte[]> failed(Reason reason, String message) {
    return CompletableFuture.failedFuture(new UnavailableException(reason, message));
  }
}
