package io.spike.store;

import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.ScrubRange;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.node.NodeErasure;
import io.spike.store.node.NodeEvent;
import io.spike.store.projection.KeyRing;
import io.spike.store.projection.SkippedEntries;
import io.spike.store.projection.TenantHeldKeys;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.ControlProposalBuilder;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds the Raft proposals that nodes submit to run the cluster, such as seal, unseal, membership changes and signed
 * checkpoints. Key rotations have their own classes. A Keeper is a server that holds one Shamir shard of the root key.
 * Thread-safe.
 *
 * <p>Methods that need a key throw {@link SealedException} while the store is sealed.
 */
public final class ControlProposals {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final SealManager sealManager;

  ControlProposals(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** Records that every Keeper holds its shard of the share set of {@code rootEpoch}. */
  public byte[] recordShardsDistributed(Caller caller, int rootEpoch) {
    return encrypt(caller, new ClusterEvent.ShardsDistributed(rootEpoch));
  }

  /**
   * Raises the log's feature level by one; {@code caller} is this node; its {@code policy} field holds the reason for
   * the audit record.
   */
  public byte[] raiseFeatureLevel(Caller caller) {
    return raiseFeatureLevel(caller, cluster().featureLevel() + 1);
  }

  /** Refused unless {@code level} is the next one, so concurrent callers cannot pass the level that they checked. */
  public byte[] raiseFeatureLevel(Caller caller, int level) {
    return encrypt(caller, new ClusterEvent.FeatureLevelRaised(level));
  }

  /** Seals the cluster: all nodes wipe their keys until it is unsealed. */
  public byte[] seal(Caller caller) {
    return encrypt(caller, new ClusterEvent.Sealed());
  }

  /** Stops all changes for a planned move. */
  public byte[] freeze(Caller caller) {
    return encrypt(caller, new ClusterEvent.Frozen());
  }

  /** Refused unless {@code frozenSequence} is still that of the current freeze. */
  public byte[] unfreeze(Caller caller, long frozenSequence) {
    return encrypt(caller, new ClusterEvent.Unfrozen(frozenSequence));
  }

  /** Records that recovery shards of the current share set were issued. */
  public byte[] recordRecoveryShardsIssued(Caller caller) {
    return encrypt(caller, new ClusterEvent.RecoveryShardsGiven(sealManager.requireUnsealed().keys().root().epoch()));
  }

  /** Refused unless {@code rootEpoch} is still the current one. */
  public byte[] recordHolderShardsStored(Caller caller, int rootEpoch) {
    return encrypt(caller, new ClusterEvent.HolderShardsStored(rootEpoch));
  }

  /** Records that an operator adds or removes a voting member. */
  public byte[] recordMemberChange(Caller caller, boolean joins, String node) {
    return encrypt(caller, new ClusterEvent.MemberChanged(joins, node));
  }

  /**
   * Allows nodes to hold keys again. Works on a sealed store and does not unseal it.
   *
   * @param rootKey the cluster's root key; the caller keeps ownership
   * @param reason additional text for the audit record, or empty
   * @throws IllegalStateException if the root key is wrong
   */
  public byte[] unseal(SecretBytes rootKey, Caller caller, KeySource source, String reason) {
    LogState state = log.state();
    RootKeys opened = sealManager.rootKeys(state.requireCluster(), rootKey)
        .orElseThrow(() -> new IllegalStateException("the key is not this cluster's root key"));
    int epoch = Objects.requireNonNull(state.tenants().get(SYSTEM), "there is no system tenant").keyEpoch();
    try (TenantHeldKeys noTenantHeldKeys = new TenantHeldKeys();
        KeyRing temporaryRing = new KeyRing(log, opened, noTenantHeldKeys, new SkippedEntries())) {
      log.scanWrappedKeys((sequence, stored) -> {
        temporaryRing.add(log.requireEntry(sequence), stored);
        return temporaryRing.of(SYSTEM).filter(known -> known.epoch() == epoch).isEmpty();
      });
      return new ControlProposalBuilder(temporaryRing.root(), SealManager.requireKeys(temporaryRing, SYSTEM), caller,
          new ClusterEvent.Unsealed(source))
          .reason(reason).encrypt();
    }
  }

  /**
   * Signs and records the current Merkle tree head.
   *
   * @param caller this node; its {@code policy} field holds the reason for the audit record
   * @throws IllegalStateException if the cluster is not initialized or the log key cannot be decrypted
   */
  public byte[] checkpoint(Caller caller) {
    return checkpoint(caller, log.state().sequence());
  }

  /** Likewise for the first {@code size} entries. */
  public byte[] checkpoint(Caller caller, long size) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    Cluster cluster = cluster();
    Checkpoint checkpoint = new Checkpoint(Checkpoint.origin(cluster), size, log.tree().root(size));
    try (SecretBytes key = unsealedState.keys().logKey()) {
      SignedCheckpoint signed = SignedCheckpoint.sign(checkpoint, cluster.logPublicKey(), key);
      return encrypt(caller, new LogEvent.Checkpointed(signed.note()));
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  /**
   * Records that the files of {@code node} hold nothing that entries up to {@code upTo} removed; 0 withdraws the node's
   * earlier reports. Works while sealed.
   */
  public byte[] recordNodeErasure(String node, long upTo) {
    return ControlProposalBuilder.buildUnencrypted(cluster().rootEpoch(), NodeErasure.stream(node),
        new NodeEvent.NodeErased(node, upTo));
  }

  /** Makes all nodes compare their state, and the rows of {@code scrub} byte by byte. Works while sealed. */
  public byte[] requestStateComparison(Optional<ScrubRange> scrub) {
    return ControlProposalBuilder.buildUnencrypted(cluster().rootEpoch(), StateRootHead.STREAM,
        new LogCommand.RecordStateRoot(scrub));
  }

  private byte[] encrypt(Caller caller, Command command) {
    KeyRing keys = sealManager.requireUnsealed().keys();
    return new ControlProposalBuilder(keys.root(), SealManager.requireKeys(keys, SYSTEM), caller, command).encrypt();
  }

  private Cluster cluster() {
    return log.state().requireCluster();
  }
}
