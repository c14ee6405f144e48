package io.spike.store.cluster;

import io.spike.store.entry.Blinded;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;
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
 * @param distributed whether every Keeper is known to have held its shard of the first share set
 * @param featureLevel the newest storage format in use
 * @param clusterEpoch the current cluster epoch, from 1
 * @param largestTenant the largest tenant number assigned
 * @param logPublicKey raw Ed25519
 * @param sealPublicKey raw X25519
 * @param last sequence of the newest entry of this stream
 * @param removed sequence of the newest entry that permanently removed a value or wrapped keys; 0 for none
 * @param sealed whether an operator sealed the cluster, so that no node may hold a key
 * @param recoverable the latest root epoch for which recovery shards were issued, 0 for none
 * @param kept for each cluster epoch from the second on, the sequence of the last entry that it inherited
 */
public record Cluster(byte[] clusterId, RootEpoch root, @Nullable Rotation rotation, boolean distributed,
    int featureLevel, long clusterEpoch, int largestTenant, byte[] logPublicKey, byte[] sealPublicKey, long last,
    long removed, boolean sealed, int recoverable, List<Long> kept) {

  private static final int FORMAT = 1;
  /** The previous format plus the fields that operator actions set. */
  private static final int FORMAT_OPERATED = 2;
  /** The previous format plus the fields for root key rotations. */
  private static final int FORMAT_ROTATED = 3;
  /** The previous format plus the last inherited entry of each later cluster epoch. */
  private static final int FORMAT_CONTINUED = 4;
  /** Sequence of the entry that introduces the first root key. */
  private static final long FIRST = 1;

  /** The cluster state that a command sees; throws {@link IllegalStateException} before *Initialized*. */
  public static Cluster of(LogView log) {
    byte[] head = log.head(Subject.CLUSTER, Blinded.NONE);
    return existing(head == null ? null : Cluster.decode(head));
  }

  static Cluster existing(@Nullable Cluster cluster) {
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
      case ClusterEvent.ShardsDistributed _ -> existing(old).withDistributed(header);
      case ClusterEvent.FeatureLevelRaised e -> existing(old).withFeatureLevel(header, e);
      case ClusterEvent.Sealed _ -> existing(old).withSealed(header, true);
      case ClusterEvent.Unsealed _ -> existing(old).withSealed(header, false);
      case ClusterEvent.RecoveryShardsGiven e -> existing(old).withRecoverable(header, e);
      case ClusterEvent.RootRotationStarted e -> existing(old).withRotation(header, e, rows);
      case ClusterEvent.KeysRewrapped e -> existing(old).withRewrapped(header, e.entries().size());
      case ClusterEvent.RootRotationClosed _ -> existing(old).withRotationClosed(header);
      case ClusterEvent.MemberChanged _ -> existing(old).withLast(header);
      case ClusterEvent.EpochStarted e -> existing(old).withEpoch(header, e);
    };
  }

  private static Cluster initialized(Header header, ClusterEvent.Initialized event) {
    RootEpoch root = new RootEpoch(header.rootEpoch(), event.shares(), event.threshold(), event.keyCheck(),
        event.shardCommitments(), header.sequence());
    return new Cluster(event.clusterId(), root, null, false, event.featureLevel(), header.clusterEpoch(), 0,
        event.logPublicKey(), event.sealPublicKey(), header.sequence(), 0, false, 0, List.of());
  }

  /** The current root epoch, from 1. */
  public int rootEpoch() {
    return root.number();
  }

  /** n of the current share set. */
  public int shares() {
    return root.shares();
  }

  /** k of the current share set. */
  public int threshold() {
    return root.threshold();
  }

  /** The key-check value of the current root key. */
  public byte[] keyCheck() {
    return root.keyCheck();
  }

  /** Commitments of shards 1..n of the current share set. */
  public List<byte[]> shardCommitments() {
    return root.shardCommitments();
  }

  /** The root epochs whose keys can unseal the store, current first. */
  public List<RootEpoch> openEpochs() {
    return Stream.concat(Stream.of(root), Optional.ofNullable(rotation).map(Rotation::from).stream()).toList();
  }

  /** Whether recovery shards were exported for a root key that still decrypts this cluster. */
  public boolean hasRecoveryShards() {
    return openEpochs().stream().anyMatch(epoch -> epoch.number() == recoverable);
  }

  /** The state after *ShardsDistributed*, for the first share set or that of the rotation in progress. */
  private Cluster withDistributed(Header header) {
    return new Cluster(clusterId, root, rotation == null ? null : rotation.withDistributed(), true, featureLevel,
        clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), removed, sealed, recoverable,
        kept);
  }

  /** The state after *RootRotationStarted*; {@code rows} counts the wrapped-key rows before the entry. */
  private Cluster withRotation(Header header, ClusterEvent.RootRotationStarted event, long rows) {
    RootEpoch next = new RootEpoch(event.rootEpoch(), event.shares(), event.threshold(), event.keyCheck(),
        event.shardCommitments(), header.sequence());
    return new Cluster(clusterId, next, new Rotation(root, false, rows, event.dropsOldRecovery()), distributed,
        featureLevel, clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), removed, sealed,
        recoverable, kept);
  }

  /** The state after a *KeysRewrapped* that replaced {@code rows} rows. */
  private Cluster withRewrapped(Header header, int rows) {
    return new Cluster(clusterId, root, rotation == null ? null : rotation.withRewrapped(rows), distributed,
        featureLevel, clusterEpoch, largestTenant, logPublicKey, sealPublicKey, header.sequence(), removed, sealed,
        recoverable, kept);
  }

  /** The state after *RootRotationClosed*, which permanently removes what the old root key wrapped. */
  private Cluster withRotationClosed(Header header) {
    return new Cluster(clusterId, root, null, distributed, featureLevel, clusterEpoch, largestTenant, logPublicKey,
        sealPublicKey, header.sequence(), header.sequence(), sealed, recoverable, kept);
  }

  private Cluster withFeatureLevel(Header header, ClusterEvent.FeatureLevelRaised event) {
    return new Cluster(clusterId, root, rotation, distributed, event.level(), clusterEpoch, largestTenant,
        logPublicKey, sealPublicKey, header.sequence(), removed, sealed, recoverable, kept);
  }

  private Cluster withEpoch(Header header, ClusterEvent.EpochStarted event) {
    List<Long> all = new ArrayList<>(kept);
    all.add(event.lastKept());
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, event.epoch(), largestTenant, logPublicKey,
        sealPublicKey, header.sequence(), removed, sealed, recoverable, List.copyOf(all));
  }

  /**
   * Whether a position with this epoch and sequence can be part of this log's history. Entries after the last one that
   * a later epoch inherited are lost.
   */
  public boolean keeps(long epoch, long sequence) {
    if (epoch < 1 || epoch > clusterEpoch) {
      return false;
    }
    return kept.subList((int) Math.min(epoch - 1, kept.size()), kept.size()).stream()
        .allMatch(last -> sequence <= last);
  }

  /** Records that a tenant with this number was created; the cluster's stream has no entry for that. */
  public static void addTenant(Fold fold, int number) {
    byte[] head = fold.head(Subject.CLUSTER, Blinded.NONE);
    Cluster cluster = existing(head == null ? null : Cluster.decode(head));
    fold.put(Subject.CLUSTER, Blinded.NONE, cluster.withTenant(number).encode());
  }

  private Cluster withTenant(int number) {
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, clusterEpoch,
        Math.max(largestTenant, number), logPublicKey, sealPublicKey, last, removed, sealed, recoverable, kept);
  }

  /** The state after the entry of this sequence removed values. */
  public Cluster withRemoved(long sequence) {
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, clusterEpoch, largestTenant, logPublicKey,
        sealPublicKey, last, sequence, sealed, recoverable, kept);
  }

  /** The state after *Sealed* or *Unsealed*. */
  private Cluster withSealed(Header header, boolean now) {
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, clusterEpoch, largestTenant, logPublicKey,
        sealPublicKey, header.sequence(), removed, now, recoverable, kept);
  }

  /** The state after an entry that changes nothing else. */
  private Cluster withLast(Header header) {
    return withSealed(header, sealed);
  }

  private Cluster withRecoverable(Header header, ClusterEvent.RecoveryShardsGiven event) {
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, clusterEpoch, largestTenant, logPublicKey,
        sealPublicKey, header.sequence(), removed, sealed, event.rootEpoch(), kept);
  }

  /** The stored head as specified in docs/verify.md, in the oldest format that can represent it. */
  public byte[] encode() {
    int format = format();
    ByteBuffer out = ByteBuffer.allocate(2 + 16 + epochBytes(root) + 1 + 2 + 8 + 4 + 32 + 32 + 8 + 8
        + (format >= FORMAT_OPERATED ? 1 + 4 : 0) + (format >= FORMAT_ROTATED ? 8 + 1 : 0)
        + (rotation == null ? 0 : epochBytes(rotation.from()) + 8 + 1 + 8 + 1)
        + (format >= FORMAT_CONTINUED ? 4 + 8 * kept.size() : 0));
    out.putShort((short) format).put(clusterId);
    put(out, root);
    out.put(flag(distributed)).putShort((short) featureLevel).putLong(clusterEpoch)
        .putInt(largestTenant).put(logPublicKey).put(sealPublicKey)
        .putLong(last).putLong(removed);
    if (format >= FORMAT_OPERATED) {
      out.put(flag(sealed)).putInt(recoverable);
    }
    if (format >= FORMAT_ROTATED) {
      out.putLong(root.since()).put(flag(rotation != null));
    }
    if (rotation != null) {
      put(out, rotation.from());
      out.putLong(rotation.from().since()).put(flag(rotation.distributed())).putLong(rotation.remaining())
          .put(flag(rotation.dropsOldRecovery()));
    }
    if (format >= FORMAT_CONTINUED) {
      out.putInt(kept.size());
      kept.forEach(out::putLong);
    }
    return out.array();
  }

  private int format() {
    if (!kept.isEmpty()) {
      return FORMAT_CONTINUED;
    }
    if (root.since() != FIRST) {
      return FORMAT_ROTATED;
    }
    return sealed || recoverable != 0 ? FORMAT_OPERATED : FORMAT;
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Cluster decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    int format = in.getShort(0);
    Fields.requireFormat(in, Math.clamp(format, FORMAT, FORMAT_CONTINUED), "cluster head");
    byte[] clusterId = Fields.bytes(in, 16);
    RootEpoch root = epoch(in);
    boolean distributed = in.get() == 1;
    int featureLevel = in.getShort();
    long clusterEpoch = in.getLong();
    int largestTenant = in.getInt();
    byte[] logPublicKey = Fields.bytes(in, 32);
    byte[] sealPublicKey = Fields.bytes(in, 32);
    long last = in.getLong();
    long removed = in.getLong();
    boolean sealed = format >= FORMAT_OPERATED && in.get() == 1;
    int recoverable = format >= FORMAT_OPERATED ? in.getInt() : 0;
    Rotation rotation = null;
    if (format >= FORMAT_ROTATED) {
      root = since(root, in.getLong());
      rotation = in.get() == 1 ? rotation(in) : null;
    }
    List<Long> kept = new ArrayList<>();
    for (int n = format >= FORMAT_CONTINUED ? in.getInt() : 0; n > 0; n--) {
      kept.add(in.getLong());
    }
    return new Cluster(clusterId, root, rotation, distributed, featureLevel, clusterEpoch, largestTenant, logPublicKey,
        sealPublicKey, last, removed, sealed, recoverable, List.copyOf(kept));
  }

  private static Rotation rotation(ByteBuffer in) {
    RootEpoch from = epoch(in);
    from = since(from, in.getLong());
    boolean distributed = in.get() == 1;
    long remaining = in.getLong();
    return new Rotation(from, distributed, remaining, in.get() == 1);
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
    byte[] keyCheck = Fields.bytes(in, 32);
    return new RootEpoch(number, shares, threshold, keyCheck, Fields.hashes(in, shares), FIRST);
  }

  private static RootEpoch since(RootEpoch root, long since) {
    return new RootEpoch(root.number(), root.shares(), root.threshold(), root.keyCheck(), root.shardCommitments(),
        since);
  }

  private static byte flag(boolean holds) {
    return (byte) (holds ? 1 : 0);
  }
}
