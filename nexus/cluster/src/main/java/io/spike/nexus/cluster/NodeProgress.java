package io.spike.nexus.cluster;

import io.spike.nexus.journal.Journal;
import io.spike.raft.RaftNode;
import io.spike.raft.model.Stall;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Whether this node keeps up well enough to serve. Never blocks.
 *
 * @param journalStalled whether the audit journal hangs; every read waits for it
 * @param farBehind whether linearizable reads time out because the store lags
 * @param tooSlow whether requests time out for lack of CPU time
 */
public record NodeProgress(Supplier<Optional<Stall>> stall, BooleanSupplier journalStalled,
    BooleanSupplier farBehind, BooleanSupplier tooSlow) {

  /** For a node whose components have not started. */
  static final NodeProgress UNWATCHED = new NodeProgress(Optional::empty, () -> false, () -> false, () -> false);

  public static NodeProgress watch(RaftNode raft, Journal journal) {
    return new NodeProgress(raft::stall, raft.watchProgress("the audit journal", journal::pendingWrite),
        raft::isFarBehind, raft::isTooSlowToServe);
  }

  /** Why requests are refused. Without healthy nodes to turn to, a slow response is better than none. */
  Optional<String> refusalReason() {
    return stall.get().filter(Stall::steppedAside).map(Stall::describe);
  }

  /** Why reads fail or hang here, whether or not they are refused. */
  Optional<String> unreadyReason() {
    return stall.get().filter(found -> found.steppedAside() || journalStalled.getAsBoolean()).map(Stall::describe)
        .or(() -> tooSlow.getAsBoolean() ? Optional.of("the process gets almost no CPU time") : Optional.empty())
        .or(() -> farBehind.getAsBoolean() ? Optional.of("this node is far behind the leader") : Optional.empty());
  }

  /** Describes any stall of the storage, also while the node is ready. */
  Optional<String> warning() {
    return stall.get().filter(Stall::isOfStorage).map(Stall::describe);
  }
}
