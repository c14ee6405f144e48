package io.spike.nexus.cluster;

import io.spike.nexus.journal.Journal;
import io.spike.raft.RaftNode;
import io.spike.raft.model.Stall;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Whether this node's storage keeps up well enough to serve. Never blocks.
 *
 * @param journalStalled whether the audit journal hangs; every read waits for it
 * @param farBehind whether linearizable reads time out because the store lags
 */
public record StorageProgress(Supplier<Optional<Stall>> stall, BooleanSupplier journalStalled,
    BooleanSupplier farBehind) {

  /** For a node whose components have not started. */
  static final StorageProgress UNWATCHED = new StorageProgress(Optional::empty, () -> false, () -> false);

  public static StorageProgress watch(RaftNode raft, Journal journal) {
    return new StorageProgress(raft::stall, raft.watchProgress("the audit journal", journal::pendingWrite),
        raft::isFarBehind);
  }

  /** Why requests are refused. Without healthy nodes to turn to, a slow response is better than none. */
  Optional<String> refusalReason() {
    return stall.get().filter(Stall::steppedAside).map(Stall::describe);
  }

  /** Why reads fail or hang here, whether or not they are refused. */
  Optional<String> unreadyReason() {
    return stall.get().filter(found -> found.steppedAside() || journalStalled.getAsBoolean()).map(Stall::describe)
        .or(() -> farBehind.getAsBoolean() ? Optional.of("this node is far behind the leader") : Optional.empty());
  }

  /** Describes any stall of the storage, also while the node is ready. */
  Optional<String> warning() {
    return stall.get().filter(Stall::isOfStorage).map(Stall::describe);
  }
}
