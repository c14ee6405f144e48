package io.spike.store.log;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantTable;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The log's current position and the state that is kept in memory, as one immutable value that readers see atomically.
 *
 * @param raftPosition the last Raft entry applied
 * @param sequence sequence of the last entry, 0 for none
 * @param logTime log time of the last entry, nanoseconds since 1970
 * @param root the state root R(sequence), 32 bytes, not copied
 * @param cluster null before *Initialized*
 * @param tenants by number; a record changes only when the tenant is modified. Data that changes with each write, such
 *     as counters, has its own head, which deciders read like a secret's
 * @param keyRowCount number of wrapped-key rows
 * @param lastPermissionChange sequence of the last entry that changed any permission in any tenant
 */
public record LogState(RaftPosition raftPosition, long sequence, long logTime, byte[] root, @Nullable Cluster cluster,
    Map<Integer, Tenant> tenants, long keyRowCount, long lastPermissionChange) {

  private static final int FORMAT = 1;
  public static final LogState EMPTY = new LogState(RaftPosition.NONE, 0, 0, new byte[32], null, Map.of(), 0, 0);

  /** Never keeps a map that the caller could modify. */
  public LogState {
    tenants = TenantTable.of(tenants);
  }

  /** The head of the cluster's stream; throws {@link IllegalStateException} before *Initialized*. */
  public Cluster requireCluster() {
    if (cluster == null) {
      throw new IllegalStateException("the cluster is not initialized");
    }
    return cluster;
  }

  /** The position as users see it. */
  public LogPosition position() {
    return new LogPosition(cluster == null ? 0 : cluster.clusterEpoch(), sequence);
  }

  /** The largest tenant number ever assigned; 0 if only the system tenant exists. */
  public int largestTenant() {
    return cluster == null ? 0 : cluster.largestTenant();
  }

  /** Sequence of the last entry that changed any permission in {@code tenant}; 0 for an unknown tenant. */
  public long authorizationSequence(int tenant) {
    Tenant record = tenants.get(tenant);
    return record == null ? 0 : record.authorizationSequence();
  }

  /**
   * A 32-byte hash of all in-memory state that deciders read, including heads but not the Raft position. Equal on nodes
   * that have applied the same Raft entries.
   */
  public byte[] digest() {
    MessageDigest digest = Crypto.sha256();
    digest.update(ByteBuffer.allocate(24).putLong(sequence).putLong(logTime).putLong(keyRowCount).flip());
    digest.update(root);
    if (cluster != null) {
      digest.update(cluster.encode());
    }
    tenants.values().stream().sorted(Comparator.comparingInt(Tenant::number))
        .forEach(tenant -> digest.update(tenant.encode()));
    return digest.digest();
  }

  LogState withRaftPosition(RaftPosition position) {
    return new LogState(position, sequence, logTime, root, cluster, tenants, keyRowCount, lastPermissionChange);
  }

  LogState withNextEntry(long nextSequence, long nextLogTime, byte[] nextRoot, long nextKeyRows) {
    return new LogState(raftPosition, nextSequence, nextLogTime, nextRoot, cluster, tenants, nextKeyRows,
        lastPermissionChange);
  }

  LogState with(Cluster next) {
    return new LogState(raftPosition, sequence, logTime, root, next, tenants, keyRowCount, lastPermissionChange);
  }

  /** The cost does not depend on the number of tenants. */
  LogState with(Tenant tenant) {
    return new LogState(raftPosition, sequence, logTime, root, cluster, TenantTable.of(tenants).with(tenant),
        keyRowCount,
        Math.max(lastPermissionChange, tenant.authorizationSequence()));
  }

  /** The row in {@code meta}: u16 format, u64 Raft term and index, u64 sequence, u64 log time, state root. */
  byte[] encode() {
    return ByteBuffer.allocate(2 + 8 * 4 + 32).putShort((short) FORMAT).putLong(raftPosition.term())
        .putLong(raftPosition.index())
        .putLong(sequence).putLong(logTime).put(root).array();
  }

  /** Reads {@link #encode}; cluster and tenants come from the heads, the number of key rows from counting them. */
  static LogState decode(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    int format = in.getShort();
    if (format != FORMAT) {
      throw new IllegalArgumentException("meta format " + format + " is unknown to this version");
    }
    RaftPosition raftPosition = new RaftPosition(in.getLong(), in.getLong());
    long sequence = in.getLong();
    long logTime = in.getLong();
    byte[] root = new byte[32];
    in.get(root);
    return new LogState(raftPosition, sequence, logTime, root, null, Map.of(), 0, 0);
  }

  /** Whether a planned move has stopped all changes. */
  public boolean isFrozen() {
    return cluster != null && cluster.isFrozen();
  }
}
