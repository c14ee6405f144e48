package io.spike.raft.node;

import io.spike.raft.membership.DeadLeaderDetector;
import io.spike.raft.membership.EmptyStartCheck;
import io.spike.raft.membership.HistoryExchange;
import io.spike.raft.membership.JoinAnnouncer;
import io.spike.raft.membership.Members;
import io.spike.raft.membership.MembershipRequests;
import io.spike.raft.membership.NodeAnnouncements;
import io.spike.raft.membership.NodeReplacements;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.ApplicationRpc;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.read.Reads;
import io.spike.raft.recovery.MetaFiles;
import io.spike.raft.stall.StallFailover;
import io.spike.raft.stall.StallMonitor;
import io.spike.raft.write.Batcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Dispatches each peer RPC to the responsible component. Thread-safe.
 *
 * @param selfReport this node's role, term, applied index, clock and application status
 * @param briefReport the same without the application status
 * @param logDirectory Ratis' {@code current} directory
 * @param closing whether this node is shutting down and no longer serves requests
 * @param executor runs blocking work
 */
public record PeerRpcHandler(RaftSettings settings, Supplier<SelfReport> selfReport, Supplier<SelfReport> briefReport,
    Path logDirectory, Batcher batcher,
    Reads reads,
    ApplicationRpc applicationRpc, RatisGroup group, Members members, NodeAnnouncements announcements,
    MembershipRequests membershipRequests,
    JoinAnnouncer joinAnnouncer,
    EmptyStartCheck emptyStartCheck, HistoryExchange historyExchange,
    NodeReplacements replacements, DeadLeaderDetector deadLeaderDetector, StallMonitor stallMonitor,
    StallFailover stallFailover, BooleanSupplier closing, Executor executor) {

  /** Handles one request; does not block, and fails with {@link UnavailableException}. */
  public CompletableFuture<byte[]> handle(PeerRpc.Kind kind, byte[] content) {
    if (closing.getAsBoolean()) {
      return CompletableFuture
          .failedFuture(new UnavailableException(Reason.CLOSED, "node " + settings.self() + " is shutting down"));
    }
    return switch (kind) {
      case TERM -> CompletableFuture.completedFuture((content.length == 0 ? selfReport : briefReport).get().encode());
      case PROPOSE -> batcher.submit(content);
      case READ_INDEX -> reads.handleReadIndex(content);
      case NUDGE -> {
        batcher.flush();
        yield CompletableFuture.completedFuture(new byte[0]);
      }
      case GIVE_UP -> replacements.approveDiscard(content);
      case JOIN -> replacements.startReplacement(content);
      case BEGIN -> replacements.assignGeneration(content);
      case ANNOUNCE -> CompletableFuture.supplyAsync(() -> onAnnouncement(content), executor);
      case ADMIT -> CompletableFuture.supplyAsync(this::admit, executor);
      case MEMBERSHIP -> membershipRequests.handle(content);
      case VOTERS -> CompletableFuture.supplyAsync(this::readCommittedConfiguration, executor);
      case HISTORY -> CompletableFuture.supplyAsync(() -> historyExchange.respond(content), executor);
      case HOLD -> deadLeaderDetector.handleLongPoll();
      case GONE -> CompletableFuture.supplyAsync(() -> deadLeaderDetector.handleSuspicion(content), executor);
      case PROGRESS -> CompletableFuture.supplyAsync(() -> stallMonitor.handleProgressRequest(content), executor);
      case TAKE_OVER -> CompletableFuture.supplyAsync(() -> stallFailover.handleTakeOver(content), executor);
      case APPLICATION -> applicationRpc.handleBroadcast(content);
      case TASK -> applicationRpc.handleTask(content);
    };
  }

  private byte[] onAnnouncement(byte[] content) {
    try {
      NodeAnnouncements.Announcement announcement = NodeAnnouncements.Announcement.decode(content);
      if (isReplaced(announcement.node())) {
        return readCommittedConfiguration();
      }
      emptyStartCheck.onAnnouncement(announcement);
      announcements.record(announcement);
      if (members.updateAddress(announcement.node().name(), announcement.address())) {
        group.reconnect(announcement.node());
      }
      membershipRequests.onAnnouncement(announcement);
      return readCommittedConfiguration();
    } catch (UnavailableException e) {
      throw new CompletionException(e);
    }
  }

  /** Whether it is a restarted old copy whose successor has taken its name at another address. */
  private boolean isReplaced(PeerName node) {
    return group.voters().current().stream().map(PeerName::parse)
        .anyMatch(voter -> voter.name().equals(node.name()) && voter.generation() > node.generation());
  }

  private byte[] admit() {
    try {
      joinAnnouncer.recordAdmission();
      return new byte[0];
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record the join approval in " + settings.directory(), e);
    }
  }

  private byte[] readCommittedConfiguration() {
    try {
      return MetaFiles.readConfiguration(logDirectory).orElse(new byte[0]);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the voters from " + logDirectory, e);
    }
  }
}
