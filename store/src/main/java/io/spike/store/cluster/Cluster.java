package io.spike.store.cluster;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.LogView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated cluster-wide state: identity, root key, seal status and feature level. Keepers are the servers that
 * each hold one Shamir shard of the root key. The cluster epoch increases with each restore or quorum-loss recovery.
 * Immutable; arrays are not copied and must not be modified.
 *
 * @param clusterId 16 bytes
 * @param root the current root key
 * @param rotation the rotation in progress, which introduced {@code root}; null for none
 * @param shardsDistributed whether every Keeper is known to have held its shard of the first share set
 * @param featureLevel the newest storage format in use
 * @param clusterEpoch the current cluster epoch, from 1
 * @param largestTenant the largest tenant number assigned
 * @param logPublicKey raw Ed25519
 * @param sealPublicKey raw X25519
 * @param lastSequence sequence of the newest cluster event in the log
 * @param lastRemovalSequence sequence of the newest entry that permanently removed a value or wrapped keys; 0 for none
 * @param sealed whether an operator sealed the cluster, so that no node may hold a key
 * @param recoveryShardsEpoch the latest root epoch whose recovery shards were exported or stored for holders; 0 for none
 * @param epochEndSequences for each cluster epoch from the second on, the sequence of the last entry that it inherited
 * @param frozenSequence sequence of the newest *Frozen* entry while a planned move stops all changes; otherwise 0
 */
public record Cluster(byte[] clusterId, RootEpoch root, @Nullable Rotation rotation, boolean shardsDistributed,
    int featureLevel, long clusterEpoch, int largestTenant, byte[] logPublicKey, byte[] sealPublicKey,
    long lastSequence,
    long lastRemovalSequence, boolean sealed, int recoveryShardsEpoch, List<Long> epochEndSequences,
    long frozenSequence) {

  private static final int FORMAT = 1;
  /** The previous format plus the fields that operator actions set. */
  private static final int FORMAT_WITH_SEAL = 2;
  /** The previous format plus the fields for root key rotations. */
  private static final int FORMAT_WITH_ROTATION = 3;
  /** The previous format plus the last inherited entry of each later cluster epoch. */
  private static final int FORMAT_WITH_EPOCHS = 4;
  /** The previous format plus the entry that froze the cluster. */
  private static final int FORMAT_WITH_FREEZE = 5;
  /** Sequence of the entry that introduces the first root key. */
  private static final long FIRST_SEQUENCE = 1;

  /** The cluster state that a command sees; throws {@link IllegalStateException} before *Initialized*. */
  public static Cluster of(LogView log) {
    byte[] head = log.head(Subject.CLUSTER, BlindedName.NONE);
    return requireInitialized(head == null ? null : Cluster.decode(head));
  }

  static Cluster requireInitialized(@Nullable Cluster cluster) {
    if (cluster == null) {
      throw new IllegalStateException("the cluster is not initialized");
    }
    return cluster;
  }

  /**
   * The state after the next entry of this stream; must handle every event that was ever accepted.
   *
   * @param old the state so far, null before the first entry
   * @param rows number of wrapped-key rows before the entry
   */
  static Cluster evolve(@Nullable Cluster old, Header header, ClusterEvent event, long rows) {
    return switch (event) {
      case ClusterEvent.Initialized e -> initialized(header, e);
      case ClusterEvent.ShardsDistributed _ -> requireInitialized(old).withDistributed(header);
      case ClusterEvent.FeatureLevelRaised e -> requireInitialized(old).withFeatureLevel(header, e);
      case ClusterEvent.Sealed _ -> requireInitialized(old).withSealed(header, true);
      case ClusterEvent.Unsealed _ -> requireInitialized(old).withSealed(header, false);
      case ClusterEvent.RecoveryShardsGiven e ->
        requireInitialized(old).withRecoveryShardsIssued(header, e.rootEpoch());
      case ClusterEvent.HolderShardsStored e -> requireInitialized(old).withRecoveryShardsIssued(header, e.rootEpoch());
      case ClusterEvent.RootRotationStarted e -> requireInitialized(old).withRotation(header, e, rows);
      case ClusterEvent.KeysRewrapped e -> requireInitialized(old).withRewrapped(header, e.entries().size());
      case ClusterEvent.RootRotationClosed _ -> requireInitialized(old).withRotationClosed(header);
      case ClusterEvent.MemberChanged _ -> requireInitialized(old).withLastSequence(header);
      case ClusterEvent.EpochStarted e -> requireInitialized(old).withEpoch(header, e);
      case ClusterEvent.Frozen _ -> requireInitialized(old).withFreeze(header, header.sequence());
      case ClusterEvent.Unfrozen _ -> requireInitialized(old).withFreeze(header, 0);
    };
  }

  private static Cluster initialized(Header header, ClusterEvent.Initialized event) {
    RootEpoch root = new RootEpoch(header.rootEpoch(), event.shares(), event.threshold(), event.keyCheck(),
        event.shardCommitments(), header.sequence());
    return new Cluster(event.clusterId(), root, null, false, event.featureLevel(), header.clusterEpoch(), 0,
        event.logPublicKey(), event.sealPublicKey(), header.sequence(), 0, false, 0, List.of(), 0);
  }

  public boolean isFrozen() {
    return frozenSequence != 0;
  }

  /** The current root epoch, from 1. */
  public int rootEpoch() {
    return root.number();
  }

  /** The number of shards of the current root key. */
  public int shares() {
    return root.shares();
  }

  /** The number of shards needed to reconstruct the current root key. */
  public int threshold() {
    return root.threshold();
  }

  /** The key-check value of the current root key. */
  public byte[] keyCheck() {
    return root.keyCheck();
  }

  /** Commitments of shards 1..The number of shards of the current root key. */
  public List<byte[]> shardCommitments() {
    return root.shardCommitments();
  }

  /** The root epochs whose keys can unseal the store, current first. */
  public List<RootEpoch> validRootEpochs() {
    return Stream.concat(Stream.of(root), Optional.ofNullable(rotation).map(Rotation::previousEpoch).stream()).toList();
  }

  /** Whether recovery shards were issued for a root key that still decrypts this cluster. */
  public boolean hasRecoveryShards() {
    return validRootEpochs().stream().anyMatch(epoch -> epoch.number() == recoveryShardsEpoch);
  }

  /** The state after *ShardsDistributed*, for the first share set or that of the rotation in progress. */
  private Cluster withDistributed(Header header) {
    return new Cluster(clusterId, root, rotation == null ? null : rotation.withDistributed(), true, featureLevel,
        clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), lastRemovalSequence, sealed,
        recoveryShardsEpoch,
        epochEndSequences, frozenSequence);
  }

  /** The state after *RootRotationStarted*; {@code rows} counts the wrapped-key rows before the entry. */
  private Cluster withRotation(Header header, ClusterEvent.RootRotationStarted event, long rows) {
    RootEpoch next = new RootEpoch(event.rootEpoch(), event.shares(), event.threshold(), event.keyCheck(),
        event.shardCommitments(), header.sequence());
    return new Cluster(clusterId, next, new Rotation(root, false, rows, event.dropsOldRecovery()), shardsDistributed,
        featureLevel, clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), lastRemovalSequence,
        sealed,
        recoveryShardsEpoch, epochEndSequences, frozenSequence);
  }

  /** The state after a *KeysRewrapped* that replaced {@code rows} rows. */
  private Cluster withRewrapped(Header header, int rows) {
    return new Cluster(clusterId, root, rotation == null ? null : rotation.withRewrapped(rows), shardsDistributed,
        featureLevel, clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), lastRemovalSequence,
        sealed,
        recoveryShardsEpoch, epochEndSequences, frozenSequence);
  }

  /** The state after *RootRotationClosed*, which permanently removes what the old root key wrapped. */
  private Cluster withRotationClosed(Header header) {
    return new Cluster(clusterId, root, null, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey,
        sealPublicKey, header.sequence(), header.sequence(), sealed, recoveryShardsEpoch, epochEndSequences,
        frozenSequence);
  }

  private Cluster withFeatureLevel(Header header, ClusterEvent.FeatureLevelRaised event) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, event.level(), clusterEpoch, largestTenant,
        logPublicKey, sealPublicKey, header.sequence(), lastRemovalSequence, sealed, recoveryShardsEpoch,
        epochEndSequences, frozenSequence);
  }

  private Cluster withEpoch(Header header, ClusterEvent.EpochStarted event) {
    List<Long> all = new ArrayList<>(epochEndSequences);
    all.add(event.lastKept());
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, event.epoch(), largestTenant,
        logPublicKey,
        sealPublicKey, header.sequence(), lastRemovalSequence, sealed, recoveryShardsEpoch, List.copyOf(all), 0);
  }

  /**
   * Whether a position with this epoch and sequence can be part of this log's history. Entries after the last one that
   * a later epoch inherited are lost.
   */
  public boolean containsPosition(long epoch, long sequence) {
    if (epoch < 1 || epoch > clusterEpoch) {
      return false;
    }
    return epochEndSequences.subList((int) Math.min(epoch - 1, epochEndSequences.size()), epochEndSequences.size())
        .stream()
        .allMatch(lastSequence -> sequence <= lastSequence);
  }

  /** Records that a tenant with this number was created; the cluster's stream has no entry for that. */
  public static void addTenant(MutableState state, int number) {
    byte[] head = state.head(Subject.CLUSTER, BlindedName.NONE);
    Cluster cluster = requireInitialized(head == null ? null : Cluster.decode(head));
    state.putHead(Subject.CLUSTER, BlindedName.NONE, cluster.withTenant(number).encode());
  }

  private Cluster withTenant(int number) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch,
        Math.max(largestTenant, number), logPublicKey, sealPublicKey, lastSequence, lastRemovalSequence, sealed,
        recoveryShardsEpoch, epochEndSequences, frozenSequence);
  }

  /** The state after the entry of this sequence removed values. */
  public Cluster withLastRemoval(long sequence) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey,
        sealPublicKey, lastSequence, sequence, sealed, recoveryShardsEpoch, epochEndSequences, frozenSequence);
  }

  /** The state after *Sealed* or *Unsealed*. */
  private Cluster withSealed(Header header, boolean nowSealed) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey,
        sealPublicKey, header.sequence(), lastRemovalSequence, nowSealed, recoveryShardsEpoch, epochEndSequences,
        frozenSequence);
  }

  private Cluster withFreeze(Header header, long sequence) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey, sealPublicKey, header.sequence(), lastRemovalSequence, sealed, recoveryShardsEpoch,
        epochEndSequences, sequence);
  }

  /** The state after an entry that changes nothing else. */
  private Cluster withLastSequence(Header header) {
    return withSealed(header, sealed);
  }

  private Cluster withRecoveryShardsIssued(Header header, int rootEpoch) {
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey,
        sealPublicKey, header.sequence(), lastRemovalSequence, sealed, rootEpoch, epochEndSequences,
        frozenSequence);
  }

  /** The stored head as specified in docs/reference/verify.md, in the oldest format that can represent it. */
  public byte[] encode() {
    int format = format();
    ByteBuffer out = ByteBuffer.allocate(2 + 16 + epochBytes(root) + 1 + 2 + 8 + 4 + 32 + 32 + 8 + 8
        + (format >= FORMAT_WITH_SEAL ? 1 + 4 : 0) + (format >= FORMAT_WITH_ROTATION ? 8 + 1 : 0)
        + (rotation == null ? 0 : epochBytes(rotation.previousEpoch()) + 8 + 1 + 8 + 1)
        + (format >= FORMAT_WITH_EPOCHS ? 4 + 8 * epochEndSequences.size() : 0)
        + (format >= FORMAT_WITH_FREEZE ? 8 : 0));
    out.putShort((short) format).put(clusterId);
    put(out, root);
    out.put(flag(shardsDistributed)).putShort((short) featureLevel).putLong(clusterEpoch)
        .putInt(largestTenant).put(logPublicKey).put(sealPublicKey)
        .putLong(lastSequence).putLong(lastRemovalSequence);
    if (format >= FORMAT_WITH_SEAL) {
      out.put(flag(sealed)).putInt(recoveryShardsEpoch);
    }
    if (format >= FORMAT_WITH_ROTATION) {
      out.putLong(root.startSequence()).put(flag(rotation != null));
    }
    if (rotation != null) {
      put(out, rotation.previousEpoch());
      out.putLong(rotation.previousEpoch().startSequence()).put(flag(rotation.shardsDistributed()))
          .putLong(rotation.remainingKeyRows())
          .put(flag(rotation.skipsRecoveryShards()));
    }
    if (format >= FORMAT_WITH_EPOCHS) {
      out.putInt(epochEndSequences.size());
      epochEndSequences.forEach(out::putLong);
    }
    if (format >= FORMAT_WITH_FREEZE) {
      out.putLong(frozenSequence);
    }
    return out.array();
  }

  private int format() {
    if (isFrozen()) {
      return FORMAT_WITH_FREEZE;
    }
    if (!epochEndSequences.isEmpty()) {
      return FORMAT_WITH_EPOCHS;
    }
    if (root.startSequence() != FIRST_SEQUENCE) {
      return FORMAT_WITH_ROTATION;
    }
    return sealed || recoveryShardsEpoch != 0 ? FORMAT_WITH_SEAL : FORMAT;
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Cluster decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    int format = in.getShort(0);
    Fields.requireFormat(in, Math.clamp(format, FORMAT, FORMAT_WITH_FREEZE), "cluster head");
    byte[] clusterId = Fields.readBytes(in, 16);
    RootEpoch root = epoch(in);
    boolean shardsDistributed = in.get() == 1;
    int featureLevel = in.getShort();
    long clusterEpoch = in.getLong();
    int largestTenant = in.getInt();
    byte[] logPublicKey = Fields.readBytes(in, 32);
    byte[] sealPublicKey = Fields.readBytes(in, 32);
    long lastSequence = in.getLong();
    long lastRemovalSequence = in.getLong();
    boolean sealed = format >= FORMAT_WITH_SEAL && in.get() == 1;
    int recoveryShardsEpoch = format >= FORMAT_WITH_SEAL ? in.getInt() : 0;
    Rotation rotation = null;
    if (format >= FORMAT_WITH_ROTATION) {
      root = withStartSequence(root, in.getLong());
      rotation = in.get() == 1 ? rotation(in) : null;
    }
    List<Long> epochEndSequences = new ArrayList<>();
    for (int n = format >= FORMAT_WITH_EPOCHS ? in.getInt() : 0; n > 0; n--) {
      epochEndSequences.add(in.getLong());
    }
    return new Cluster(clusterId, root, rotation, shardsDistributed, featureLevel, clusterEpoch, largestTenant,
        logPublicKey,
        sealPublicKey, lastSequence, lastRemovalSequence, sealed, recoveryShardsEpoch, List.copyOf(epochEndSequences),
        format >= FORMAT_WITH_FREEZE ? in.getLong() : 0);
  }

  private static Rotation rotation(ByteBuffer in) {
    RootEpoch from = epoch(in);
    from = withStartSequence(from, in.getLong());
    boolean shardsDistributed = in.get() == 1;
    long remaining = in.getLong();
    return new Rotation(from, shardsDistributed, remaining, in.get() == 1);
  }

  private static int epochBytes(RootEpoch root) {
    return 1 + 1 + 4 + 32 + 32 * root.shares();
  }

  private static void put(ByteBuffer out, RootEpoch root) {
    out.put((byte) root.shares()).put((byte) root.threshold()).putInt(root.number()).put(root.keyCheck());
    root.shardCommitments().forEach(out::put);
  }

  private static RootEpoch epoch(ByteBuffer in) {
    int shares = Byte.toUnsignedInt(in.get());
    int threshold = Byte.toUnsignedInt(in.get());
    int number = in.getInt();
    byte[] keyCheck = Fields.readBytes(in, 32);
    return new RootEpoch(number, shares, threshold, keyCheck, Fields.readHashes(in, shares), FIRST_SEQUENCE);
  }

  private static RootEpoch withStartSequence(RootEpoch root, long since) {
    return new RootEpoch(root.number(), root.shares(), root.threshold(), root.keyCheck(), root.shardCommitments(),
        since);
  }

  private static byte flag(boolean value) {
    return (byte) (value ? 1 : 0);
  }
}
