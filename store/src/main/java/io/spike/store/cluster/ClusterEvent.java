package io.spike.store.cluster;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.requireLength;
import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.MutableState;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proto.InitializeCluster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Log events that change cluster-wide state: identity, root key, seal, membership and feature level. Each event is also
 * the command that proposes it. A share set is the Shamir shards of one root key; each Keeper, a separate server, holds
 * one of them.
 */
public sealed interface ClusterEvent extends Event, Command {

  /**
   * The cluster was initialized.
   *
   * @param clusterId 16 bytes
   * @param shares number of shards, n
   * @param threshold number of shards needed to reconstruct the key, k
   * @param keyCheck 32 bytes, HMAC under a key derived from the root key
   * @param shardCommitments 32 bytes for each of shards 1..n
   * @param logPublicKey raw Ed25519, 32 bytes
   * @param sealPublicKey raw X25519, 32 bytes
   * @param featureLevel the level at which the log starts
   */
  record Initialized(byte[] clusterId, int shares, int threshold, byte[] keyCheck, List<byte[]> shardCommitments,
      byte[] logPublicKey, byte[] sealPublicKey, int featureLevel) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.INITIALIZED;
    }

    @Override
    public byte[] encodeData() {
      ByteBuffer out = ByteBuffer.allocate(16 + 1 + 1 + 32 + 32 * shares + 32 + 32 + 2);
      out.put(clusterId).put((byte) shares).put((byte) threshold).put(keyCheck);
      shardCommitments.forEach(out::put);
      return out.put(logPublicKey).put(sealPublicKey).putShort((short) featureLevel).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      var body = featureLevel == FeatureLevel.FIRST
          ? out.getInitializeClusterBuilder()
          : out.getInitializeAtLevelBuilder().setFeatureLevel(featureLevel).getClusterBuilder();
      body.setClusterId(wrap(clusterId)).setShares(shares).setThreshold(threshold)
          .setKeyCheck(wrap(keyCheck)).addAllShardCommitments(wrap(shardCommitments))
          .setLogPublicKey(wrap(logPublicKey)).setSealPublicKey(wrap(sealPublicKey));
    }
  }

  /** Every Keeper holds its shard of the share set of {@code rootEpoch}. */
  record ShardsDistributed(int rootEpoch) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.SHARDS_DISTRIBUTED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(rootEpoch).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getDistributeShardsBuilder().setRootEpoch(rootEpoch);
    }
  }

  /** The log may now hold entries that only versions supporting {@code level} can read. */
  record FeatureLevelRaised(int level) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.FEATURE_LEVEL_RAISED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(2).putShort((short) level).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRaiseFeatureLevelBuilder().setLevel(level);
    }
  }

  /** All nodes wipe their keys and accept none until {@link Unsealed}. */
  record Sealed() implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.SEALED;
    }

    @Override
    public byte[] encodeData() {
      return new byte[0];
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.setSeal(out.getSeal());
    }
  }

  /** Nodes may hold keys again. */
  record Unsealed(KeySource source) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.UNSEALED;
    }

    @Override
    public byte[] encodeData() {
      return new byte[]{(byte) source.code()};
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getUnsealBuilder().setSource(source.code());
    }
  }

  /** All recovery shards of the share set of {@code rootEpoch} were issued. */
  record RecoveryShardsGiven(int rootEpoch) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.RECOVERY_SHARDS_GIVEN;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(rootEpoch).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getGiveRecoveryShardsBuilder().setRootEpoch(rootEpoch);
    }
  }

  /** Each confirmed holder's encrypted shard of {@code rootEpoch} was read back from the backup target. */
  record HolderShardsStored(int rootEpoch) implements ClusterEvent {
    @Override
    public EntryKind kind() {
      return EntryKind.HOLDER_SHARDS_STORED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4).putInt(rootEpoch).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getStoreHolderShardsBuilder().setRootEpoch(rootEpoch);
    }
  }

  /**
   * A new root key is current. Until the rotation is closed, the entry's keys hold the new and old share sets and each
   * root key wrapped by the other.
   *
   * @param rootEpoch the new epoch
   * @param shares number of shards, n
   * @param threshold number of shards needed to reconstruct the key, k
   * @param keyCheck key-check value of the new root key, 32 bytes
   * @param shardCommitments 32 bytes for each of the new shards 1..n
   * @param dropsOldRecovery whether the rotation may close before recovery shards of the new share set are issued
   */
  record RootRotationStarted(int rootEpoch, int shares, int threshold, byte[] keyCheck, List<byte[]> shardCommitments,
      boolean dropsOldRecovery) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.ROOT_ROTATION_STARTED;
    }

    @Override
    public byte[] encodeData() {
      ByteBuffer out = ByteBuffer.allocate(4 + 1 + 1 + 32 + 32 * shares + 1).putInt(rootEpoch);
      out.put((byte) shares).put((byte) threshold).put(keyCheck);
      shardCommitments.forEach(out::put);
      return out.put((byte) (dropsOldRecovery ? 1 : 0)).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getStartRootRotationBuilder().setRootEpoch(rootEpoch).setShares(shares).setThreshold(threshold)
          .setKeyCheck(wrap(keyCheck)).addAllShardCommitments(wrap(shardCommitments))
          .setDropsOldRecovery(dropsOldRecovery);
    }
  }

  /**
   * The keys of these entries were rewrapped and moved into this entry's keys.
   *
   * @param rootEpoch epoch of the root key that now wraps them
   * @param entries sequences, ascending, never empty
   */
  record KeysRewrapped(int rootEpoch, List<Long> entries) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.KEYS_REWRAPPED;
    }

    @Override
    public byte[] encodeData() {
      return Fields.putNumbers(ByteBuffer.allocate(4 + Fields.size(entries)).putInt(rootEpoch), entries).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRewrapKeysBuilder().setRootEpoch(rootEpoch).addAllEntries(entries);
    }
  }

  /**
   * Only the root key of {@code rootEpoch} unseals the store now. The entry's keys hold its share set; the keys of the
   * rotation's first entry are removed.
   *
   * @param dropsOldRecovery whether an operator closed the rotation before recovery shards of the new share set were
   *     issued
   */
  record RootRotationClosed(int rootEpoch, boolean dropsOldRecovery) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.ROOT_ROTATION_CLOSED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 1).putInt(rootEpoch).put((byte) (dropsOldRecovery ? 1 : 0)).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getCloseRootRotationBuilder().setRootEpoch(rootEpoch).setDropsOldRecovery(dropsOldRecovery);
    }
  }

  /**
   * An operator adds or removes a voting member. The Raft configuration is authoritative and changes afterwards.
   *
   * @param joins true if the node is added
   * @param node its name, 1 to 63 ASCII characters
   */
  record MemberChanged(boolean joins, String node) implements ClusterEvent {

    static final int MAX_NAME_LENGTH = 63;

    @Override
    public EntryKind kind() {
      return EntryKind.MEMBER_CHANGED;
    }

    @Override
    public byte[] encodeData() {
      byte[] name = node.getBytes(StandardCharsets.US_ASCII);
      return ByteBuffer.allocate(2 + name.length).put((byte) (joins ? 1 : 2)).put((byte) name.length).put(name).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getChangeMemberBuilder().setJoins(joins).setNode(node);
    }
  }

  /**
   * The log continues from a backup, or from one node after quorum loss. Never proposed: it is written with the last
   * chunk restored into an empty log.
   *
   * @param epoch the new cluster epoch
   * @param lastKept sequence of the last inherited entry, directly before this one
   */
  record EpochStarted(long epoch, long lastKept) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.EPOCH_STARTED;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(8 + 8).putLong(epoch).putLong(lastKept).array();
    }

    @Override
    public long clusterEpoch(long current) {
      return epoch;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getStartEpochBuilder().setEpoch(epoch).setLastKept(lastKept);
    }
  }

  /** The log accepts no changes until {@link Unfrozen} or a new epoch. Replaces an earlier freeze. */
  record Frozen() implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.FROZEN;
    }

    @Override
    public byte[] encodeData() {
      return new byte[0];
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.setFreeze(out.getFreeze());
    }
  }

  /** Ends the freeze of entry {@code frozenSequence} only, so that a delayed proposal cannot cancel a later move. */
  record Unfrozen(long frozenSequence) implements ClusterEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.UNFROZEN;
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(8).putLong(frozenSequence).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getUnfreezeBuilder().setFrozenSequence(frozenSequence);
    }
  }

  /** The event that starts the next cluster epoch after entry {@code lastKept}. */
  static ClusterEvent epochAfter(Cluster cluster, long lastKept) {
    return new EpochStarted(cluster.clusterEpoch() + 1, lastKept);
  }

  @Override
  default Optional<BlindedName> fixedStream() {
    return Optional.of(BlindedName.NONE);
  }

  @Override
  default Decision decide(LogView log) {
    return ClusterDecider.decide(this, log);
  }

  @Override
  default long lastSequence(byte[] head) {
    return Cluster.decode(head).lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    byte[] head = state.head();
    Cluster old = head == null ? null : Cluster.decode(head);
    state.putHead(Cluster.evolve(old, header, this, state.keyRowCount()).encode());
    switch (this) {
      case Initialized _ -> state.createSystemTenant();
      // The seal is an input to every authorization, so earlier decisions must be made again.
      case Sealed _,Unsealed _ -> state.markPermissionsChanged(0);
      case RootRotationStarted _ -> {
        // The entry may end all tokens.
        if (Cluster.requireInitialized(old).featureLevel() >= FeatureLevel.COMPROMISE_RECOVERY) {
          state.markPermissionsChanged(0);
        }
      }
      case KeysRewrapped e -> e.entries().forEach(state::removeKeys);
      case RootRotationClosed _ -> state.removeKeys(Cluster.requireInitialized(old).root().startSequence());
      case FeatureLevelRaised e -> {
        if (e.level() == FeatureLevel.USAGE_TRACKING) {
          state.recountUsage();
        }
      }
      case ShardsDistributed _,RecoveryShardsGiven _,HolderShardsStored _,MemberChanged _,EpochStarted _,Frozen _,Unfrozen _ ->
        {
        }
    }
  }

  static ClusterEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case INITIALIZED -> {
        byte[] clusterId = Fields.readBytes(in, 16);
        int shares = Byte.toUnsignedInt(in.get());
        int threshold = Byte.toUnsignedInt(in.get());
        yield new Initialized(clusterId, shares, threshold, Fields.readBytes(in, 32), Fields.readHashes(in, shares),
            Fields.readBytes(in, 32), Fields.readBytes(in, 32), Short.toUnsignedInt(in.getShort()));
      }
      case SHARDS_DISTRIBUTED -> new ShardsDistributed(in.getInt());
      case FEATURE_LEVEL_RAISED -> new FeatureLevelRaised(Short.toUnsignedInt(in.getShort()));
      case SEALED -> new Sealed();
      case UNSEALED -> new Unsealed(KeySource.of(Byte.toUnsignedInt(in.get())));
      case RECOVERY_SHARDS_GIVEN -> new RecoveryShardsGiven(in.getInt());
      case HOLDER_SHARDS_STORED -> new HolderShardsStored(in.getInt());
      case ROOT_ROTATION_STARTED -> {
        int rootEpoch = in.getInt();
        int shares = Byte.toUnsignedInt(in.get());
        int threshold = Byte.toUnsignedInt(in.get());
        yield new RootRotationStarted(rootEpoch, shares, threshold, Fields.readBytes(in, 32),
            Fields.readHashes(in, shares),
            in.get() == 1);
      }
      case KEYS_REWRAPPED -> new KeysRewrapped(in.getInt(), Fields.readNumbers(in));
      case ROOT_ROTATION_CLOSED -> new RootRotationClosed(in.getInt(), in.get() == 1);
      case MEMBER_CHANGED -> new MemberChanged(in.get() == 1,
          new String(Fields.readBytes(in, Byte.toUnsignedInt(in.get())), StandardCharsets.US_ASCII));
      case EPOCH_STARTED -> new EpochStarted(in.getLong(), in.getLong());
      case FROZEN -> new Frozen();
      case UNFROZEN -> new Unfrozen(in.getLong());
      default -> throw new IllegalArgumentException("kind " + kind + " is not a cluster event");
    };
  }

  static ClusterEvent read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case INITIALIZE_CLUSTER -> readInitialized(in.getInitializeCluster(), FeatureLevel.FIRST);
      case INITIALIZE_AT_LEVEL -> {
        int level = in.getInitializeAtLevel().getFeatureLevel();
        require(level > FeatureLevel.FIRST && level <= FeatureLevel.MAX_ENCODABLE);
        yield readInitialized(in.getInitializeAtLevel().getCluster(), level);
      }
      case DISTRIBUTE_SHARDS -> new ShardsDistributed(in.getDistributeShards().getRootEpoch());
      case RAISE_FEATURE_LEVEL -> {
        require(in.getRaiseFeatureLevel().getLevel() <= FeatureLevel.MAX_ENCODABLE);
        yield new FeatureLevelRaised(in.getRaiseFeatureLevel().getLevel());
      }
      case SEAL -> new Sealed();
      case UNSEAL -> new Unsealed(KeySource.of(in.getUnseal().getSource()));
      case GIVE_RECOVERY_SHARDS -> new RecoveryShardsGiven(in.getGiveRecoveryShards().getRootEpoch());
      case STORE_HOLDER_SHARDS -> new HolderShardsStored(in.getStoreHolderShards().getRootEpoch());
      case START_ROOT_ROTATION -> {
        var body = in.getStartRootRotation();
        yield new RootRotationStarted(body.getRootEpoch(), body.getShares(), body.getThreshold(),
            requireLength(body.getKeyCheck(), 32),
            shareSet(body.getShares(), body.getThreshold(), body.getShardCommitmentsList()),
            body.getDropsOldRecovery());
      }
      case REWRAP_KEYS ->
        new KeysRewrapped(in.getRewrapKeys().getRootEpoch(), List.copyOf(in.getRewrapKeys().getEntriesList()));
      case CLOSE_ROOT_ROTATION -> new RootRotationClosed(in.getCloseRootRotation().getRootEpoch(),
          in.getCloseRootRotation().getDropsOldRecovery());
      case CHANGE_MEMBER -> {
        String node = in.getChangeMember().getNode();
        require(!node.isEmpty() && node.length() <= MemberChanged.MAX_NAME_LENGTH
            && node.chars().allMatch(c -> c > ' ' && c < 0x7f));
        yield new MemberChanged(in.getChangeMember().getJoins(), node);
      }
      case START_EPOCH -> new EpochStarted(in.getStartEpoch().getEpoch(), in.getStartEpoch().getLastKept());
      case FREEZE -> new Frozen();
      case UNFREEZE -> new Unfrozen(in.getUnfreeze().getFrozenSequence());
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a cluster command");
    };
  }

  private static Initialized readInitialized(InitializeCluster body, int featureLevel) {
    return new Initialized(requireLength(body.getClusterId(), 16), body.getShares(), body.getThreshold(),
        requireLength(body.getKeyCheck(), 32),
        shareSet(body.getShares(), body.getThreshold(), body.getShardCommitmentsList()),
        requireLength(body.getLogPublicKey(), 32), requireLength(body.getSealPublicKey(), 32), featureLevel);
  }

  private static List<byte[]> shareSet(int shares, int threshold, List<ByteString> commitments) {
    require(shares >= 1 && shares <= 255 && commitments.size() == shares);
    require(threshold >= 1 && threshold <= shares);
    return commitments.stream().map(c -> requireLength(c, 32)).toList();
  }
}
