package io.spike.raft.peer;

import io.spike.raft.history.History;
import io.spike.raft.history.HistoryHeader;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.history.LogEntries;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.jspecify.annotations.Nullable;

/**
 * Rejects Ratis requests from a separately founded cluster (one with another {@link History}) before Ratis compares
 * their terms and indexes with its own. Thread-safe.
 */
final class HistoryGuard extends RaftRequestGuard {

  private final LocalHistory history;
  private final LongSupplier term;

  /** @param term this node's current Raft term */
  HistoryGuard(LocalHistory history, LongSupplier term) {
    this.history = history;
    this.term = term;
  }

  @Override
  Optional<String> findRefusal(RaftRpcRequestProto request, Object message) {
    History sender = HistoryHeader.read(request);
    return switch (message) {
      case AppendEntriesRequestProto append -> checkLeaderRequest(sender, append.getLeaderTerm(),
          () -> append.getEntriesList().stream().anyMatch(LogEntries::hasData));
      case InstallSnapshotRequestProto snapshot -> checkLeaderRequest(sender, snapshot.getLeaderTerm(), () -> true);
      default -> history.findRaftRequestRefusal(sender);
    };
  }

  private Optional<String> checkLeaderRequest(@Nullable History leader, long leaderTerm, BooleanSupplier sendsData) {
    if (leaderTerm < term.getAsLong()) {
      // Ratis will reject it and tell the sender to step down.
      return history.findRaftRequestRefusal(leader);
    }
    try {
      return history.adoptLeaderHistory(leader, sendsData);
    } catch (IOException e) {
      return Optional.of("cannot save the leader's history: " + e.getMessage());
    }
  }
}
