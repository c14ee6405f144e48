package io.spike.nexus.seal;

import io.spike.api.ErrorCause;
import io.spike.api.Reason;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.Shard;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.Event;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the root key's Shamir shards to an operator, and accepts them back to restore the key. An export is logged
 * before the shards are returned, and a completed restore before the caller learns of it. Thread-safe.
 */
public final class RecoveryShards {

  private static final Logger LOG = LoggerFactory.getLogger(RecoveryShards.class);

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final RootKeyRestorer restorer;
  private final int maxIndex;
  private final KeeperClient keepers;
  private final int threshold;

  /**
   * @param restorer still owned by the caller
   * @param maxIndex the largest accepted shard index, at most 65535
   * @param threshold the configured number of Keepers that unseal a node
   */
  public RecoveryShards(EventStore store, LogReader reader, LogWriter writer, RootKeyRestorer restorer,
      int maxIndex, KeeperClient keepers, int threshold) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.restorer = restorer;
    this.maxIndex = maxIndex;
    this.keepers = keepers;
    this.threshold = threshold;
  }

  /** The largest accepted shard index; indexes start at 1. */
  public int maxIndex() {
    return maxIndex;
  }

  /** All recovery shards of the current root key; zeroed on close. */
  public record Shards(List<Shard> all) implements AutoCloseable {
    @Override
    public void close() {
      all.forEach(Shard::close);
    }
  }

  /** Returns all recovery shards, and so the root key; the caller must close them. */
  public Result<Shards> exportShards(Call call) throws Exception {
    reader.catchUp(call.deadline());
    Caller caller = call.permissions().authorize(store.state());
    Cluster cluster = store.state().cluster();
    if (cluster == null || !cluster.shardsDistributed()) {
      throw Failure.notReady(Reason.UNINITIALIZED, Failure.NOT_INITIALIZED);
    }
    Outcome outcome = writer.submitControlEntry(() -> store.controlProposals().recordRecoveryShardsIssued(caller),
        call.deadline());
    if (!(outcome instanceof Outcome.Accepted accepted)) {
      throw new IllegalStateException("cannot record the export of recovery shards: " + outcome);
    }
    call.audit().setRecordedByEntry();
    RootEpoch exportedEpoch = epochRecordedAt(accepted.sequence());
    LOG.warn("issued all recovery shards of root epoch {} to {}", Integer.toUnsignedString(exportedEpoch.number()),
        caller.spiffeId());
    List<Shard> shards = ShareSets.shards(store, exportedEpoch);
    if (shards.isEmpty()) {
      throw new SealedException("the store was sealed during the request");
    }
    return new Result<>(new Shards(shards), store.state().position());
  }

  /** Returns the epoch that was recorded, even if a root key rotation began after this call was authorized. */
  private RootEpoch epochRecordedAt(long sequence) throws Failure {
    Event event = store.log().entry(sequence).orElseThrow().event();
    Cluster cluster = store.state().cluster();
    List<RootEpoch> open = cluster == null ? List.of() : cluster.validRootEpochs();
    return open.stream()
        .filter(epoch -> event instanceof ClusterEvent.RecoveryShardsGiven given && given.rootEpoch() == epoch.number())
        .findFirst()
        .orElseThrow(() -> Failure.notReady(Reason.LAGGING, "the root key was rotated during the request; retry"));
  }

  /**
   * Accepts a recovery shard.
   *
   * @param index from 1 to {@link #maxIndex}
   * @param shardBytes still owned by the caller
   * @throws Failure 400 if the shard is invalid or there is nothing to restore
   */
  public Result<ShardReceipt> submitShard(Call call, int index, byte[] shardBytes, String label) throws Exception {
    if (!label.isEmpty() && HolderShardLabel.parse(label).isEmpty()) {
      throw Failure.badRequest("the end of this holder's shard is damaged or cut off; submit the whole line");
    }
    // This node records who submitted the shard, so it must first catch up with the log.
    reader.catchUp(call.deadline());
    Caller caller = call.permissions().authorize(store.state());
    try (SecretBytes shard = SecretBytes.copyOf(shardBytes)) {
      ShardReceipt receipt = restorer.submit(0, caller, index, shard, label, call.deadline());
      return switch (receipt.status()) {
        case ACCEPTED -> new Result<>(receipt, store.state().position());
        case REFUSED -> throw Failure.badRequest(receipt.message())
            .because(receipt.isAlreadyUnsealed() ? ErrorCause.ALREADY_UNSEALED : ErrorCause.OTHER);
        case NOT_READY, NOT_LEADER -> throw Failure.notReady(Reason.UNINITIALIZED, receipt.message());
      };
    }
  }

  /** Whether enough Keepers can take a shard to unseal a restarted node. The leader sends an empty one its shard. */
  public boolean hasEnoughKeepers() throws InterruptedException {
    return keepers.countAccepting(store.state().requireCluster().rootEpoch()) >= threshold;
  }
}
