package io.spike.nexus.seal;

import io.spike.api.Reason;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.KeySource;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals and unseals the whole cluster. A seal is a log entry that every node obeys when it applies it. Both operations
 * are idempotent. Keepers are the servers that each hold one Shamir shard of the root key. Thread-safe.
 */
public final class ClusterSealer {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterSealer.class);

  private final EventStore store;
  private final LogReader reader;
  private final CheckpointWaiter checkpoints;
  private final LogWriter writer;
  private final ShardCollector collector;

  /** {@code collector} is still owned by the caller. */
  public ClusterSealer(EventStore store, LogReader reader, LogWriter writer, ShardCollector collector,
      CheckpointWaiter checkpoints) {
    this.store = store;
    this.reader = reader;
    this.checkpoints = checkpoints;
    this.writer = writer;
    this.collector = collector;
  }

  /** Makes all nodes wipe their keys. */
  public LogPosition seal(Call call) throws Exception {
    if (!requireInitializedCluster(call).sealed()) {
      // A sealed leader cannot sign a checkpoint or an increment.
      checkpoints.trySignNow();
      reader.backupBarrier().flush(Duration.ofSeconds(1));
      Caller caller = call.permissions().authorize(store.state());
      requireRecorded(writer.submitControlEntry(() -> store.controlProposals().seal(caller), call.deadline()));
      call.audit().setRecordedByEntry();
      LOG.warn("the cluster was sealed by {}", caller.spiffeId());
    }
    return store.state().position();
  }

  /**
   * Lets nodes fetch the root key from the Keepers again. The key is fetched before the entry is written, so the entry
   * can name who unsealed, and is never written while the Keepers cannot provide the key.
   */
  public LogPosition unseal(Call call) throws Exception {
    if (requireInitializedCluster(call).sealed()) {
      Caller caller = call.permissions().authorize(store.state());
      Optional<SecretBytes> found = collector.collectOnce(store.keys()::isRootKey);
      if (found.isEmpty()) {
        throw Failure.notReady(Reason.SEALED,
            "cannot reconstruct the root key from the Keepers; run 'spike operator shards submit' with the "
                + "recovery shards");
      }
      try (SecretBytes key = found.get()) {
        // Blocks are encrypted, so the request was authorized without them.
        if (!store.sealManager().findBlocked(key, List.of(caller.spiffeId(), caller.presenter())).isEmpty()) {
          throw call.permissions().explainedDenial(DenialReason.ID_BLOCKED.code());
        }
        requireRecorded(writer.submitControlEntry(
            () -> store.controlProposals().unseal(key, caller, KeySource.KEEPERS, ""), call.deadline()));
        call.audit().setRecordedByEntry();
        LOG.warn("the cluster was unsealed by {}", caller.spiffeId());
        store.sealManager().unseal(key.duplicate());
      }
    }
    return store.state().position();
  }

  private Cluster requireInitializedCluster(Call call) throws Exception {
    reader.catchUp(call.deadline());
    Cluster cluster = store.state().cluster();
    if (cluster == null || !cluster.shardsDistributed()) {
      throw Failure.notReady(Reason.UNINITIALIZED, Failure.NOT_INITIALIZED);
    }
    return cluster;
  }

  /** Another call may have been faster. */
  private static void requireRecorded(Outcome outcome) {
    if (outcome instanceof Outcome.Refused refused && !(refused.refusal() instanceof Refusal.NothingNew)) {
      throw new IllegalStateException("refused: " + refused.refusal());
    }
  }
}
