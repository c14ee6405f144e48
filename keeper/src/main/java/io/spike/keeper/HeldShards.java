package io.spike.keeper;

import io.spike.api.KeeperState;
import io.spike.store.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The Shamir shards of the root key that one Keeper holds in locked memory, and the rules for replacing them. Nexus,
 * the secret store server, fetches them to unseal; a root epoch is a version of the root key. Thread-safe.
 *
 * <p>Go SPIKE's Keeper lets anyone overwrite its shard, so a second bootstrap destroys the first one's key. Here Nexus
 * may always replace a shard, since it verifies shards against their stored hashes (commitments). Bootstrap, the
 * command that initializes a cluster, may fill an empty Keeper, and may replace a different shard only if the request
 * is forced and no Nexus has contributed since the Keeper started.
 *
 * <p>Our Nexus names a shard's root epoch and the other epoch whose shard is kept, so during a root key rotation a
 * Keeper holds one of each. A client that names no epochs, such as Go SPIKE, sees a single slot.
 */
final class HeldShards implements AutoCloseable {

  /** Maximum number of shards held. */
  static final int SLOTS = 2;
  /** Placeholder epoch for shards whose contributor named none. */
  static final int NO_EPOCH = 0;
  private static final int SHARD_BYTES = 32;
  /** The size of one shard in {@link #encodeAll}. */
  static final int ENCODED_SHARD_BYTES = Integer.BYTES + SHARD_BYTES;

  /** Who contributes. */
  enum Contributor {
    NEXUS, BOOTSTRAP
  }

  /** The result of a contribution. */
  enum Outcome {
    STORED, REPLACED, UNCHANGED, REFUSED
  }

  private final TreeMap<Integer, SecretBytes> byEpoch = new TreeMap<>(Integer::compareUnsigned);
  private boolean nexusContributed;
  /** The newest root epoch that Nexus has requested. */
  private int newestRequestedEpoch = NO_EPOCH;
  /** Whether the shards were loaded from disk and may be outdated: none has been requested or contributed since. */
  private boolean unconfirmed;

  /**
   * If the rules allow it, stores a copy of {@code offered} (32 bytes, which the caller wipes) and zeroes the shards of
   * all epochs except these two.
   *
   * @param epoch epoch of the offered shard, or {@link #NO_EPOCH}
   * @param keptEpoch the other epoch whose shard is kept, {@link #NO_EPOCH} for none
   */
  synchronized Outcome contribute(byte[] offered, Contributor contributor, boolean forced, int epoch, int keptEpoch) {
    boolean empty = byEpoch.isEmpty();
    if (contributor == Contributor.NEXUS) {
      nexusContributed = true;
    } else if (byEpoch.values().stream().anyMatch(shard -> shard.matches(offered))) {
      return Outcome.UNCHANGED;
    } else if (!empty && (!forced || nexusContributed)) {
      return Outcome.REFUSED;
    }
    if (contributor == Contributor.NEXUS && epoch != NO_EPOCH && isStaleEpoch(epoch, keptEpoch)) {
      return Outcome.REFUSED;
    }
    SecretBytes existing = findShard(epoch);
    boolean same = existing != null && existing.matches(offered);
    boolean replaces = !empty && !same && (existing != null || keptEpoch == NO_EPOCH);
    SecretBytes added = SecretBytes.copyOf(offered);
    byEpoch.entrySet().removeIf(held -> {
      boolean stays = keptEpoch != NO_EPOCH && held.getKey() == keptEpoch && keptEpoch != epoch;
      if (!stays) {
        held.getValue().close();
      }
      return !stays;
    });
    byEpoch.put(epoch, added);
    unconfirmed = false;
    return same ? Outcome.UNCHANGED : replaces ? Outcome.REPLACED : Outcome.STORED;
  }

  /**
   * Whether accepting this would lose the shard of a later root epoch. Only a deposed leader that has missed a root key
   * rotation sends such a request. To restore an older cluster, restart the Keepers.
   */
  private boolean isStaleEpoch(int epoch, int keptEpoch) {
    int newest = newestEpoch();
    return Integer.compareUnsigned(epoch, newest) < 0 && keptEpoch != newest;
  }

  synchronized int newestEpoch() {
    return byEpoch.isEmpty() ? NO_EPOCH : byEpoch.lastKey();
  }

  /** The shard of an epoch, or else the one whose contributor named no epoch. */
  private @Nullable SecretBytes findShard(int epoch) {
    SecretBytes shardOfEpoch = byEpoch.get(epoch);
    return shardOfEpoch == null ? byEpoch.get(NO_EPOCH) : shardOfEpoch;
  }

  /** A heap copy that the caller wipes; null if there is none. Epoch {@link #NO_EPOCH} means the newest. */
  synchronized byte @Nullable [] copy(int epoch) {
    Map.Entry<Integer, SecretBytes> newest = byEpoch.lastEntry();
    SecretBytes held = epoch != NO_EPOCH ? findShard(epoch) : newest == null ? null : newest.getValue();
    return held == null ? null : held.copy();
  }

  /** Records that Nexus requested the shard of this epoch, which tells the Keeper which epoch is current. */
  synchronized void recordRequest(int epoch) {
    unconfirmed = false;
    if (Integer.compareUnsigned(epoch, newestRequestedEpoch) > 0) {
      newestRequestedEpoch = epoch;
    }
  }

  /** Whether this Keeper holds the current shard, as far as it can know without the commitments. */
  synchronized boolean isCurrent() {
    if (byEpoch.isEmpty() || unconfirmed) {
      return false;
    }
    return findShard(newestRequestedEpoch) != null
        || Integer.compareUnsigned(byEpoch.lastKey(), newestRequestedEpoch) > 0;
  }

  /** All shards for the caller to wipe: u32 root epoch and 32 bytes each. */
  synchronized byte[] encodeAll() {
    ByteBuffer encoded = ByteBuffer.allocate(byEpoch.size() * ENCODED_SHARD_BYTES);
    byEpoch.forEach((epoch, shard) -> {
      byte[] copy = shard.copy();
      encoded.putInt(epoch).put(copy);
      Arrays.fill(copy, (byte) 0);
    });
    return encoded.array();
  }

  /** Whether {@link #encodeAll} can have returned this for one or more shards. */
  static boolean isEncoding(byte[] encoded) {
    return encoded.length > 0 && encoded.length <= SLOTS * ENCODED_SHARD_BYTES
        && encoded.length % ENCODED_SHARD_BYTES == 0;
  }

  /**
   * Restores the result of {@link #encodeAll}; false if the Keeper has received a shard in the meantime. Shards with a
   * named root epoch count as contributed by Nexus. Others may be left from a failed bootstrap, so a forced one can
   * replace them.
   */
  synchronized boolean restoreIfEmpty(byte[] encoded) {
    if (!byEpoch.isEmpty()) {
      return false;
    }
    for (ByteBuffer in = ByteBuffer.wrap(encoded); in.hasRemaining();) {
      int epoch = in.getInt();
      byte[] shard = new byte[SHARD_BYTES];
      in.get(shard);
      byEpoch.put(epoch, SecretBytes.copyAndWipe(shard));
      nexusContributed |= epoch != NO_EPOCH;
    }
    unconfirmed = true;
    return true;
  }

  synchronized KeeperState state() {
    return byEpoch.isEmpty() ? KeeperState.EMPTY : KeeperState.HOLDS_SHARD;
  }

  /** Whether Go SPIKE's wire format reads these 32 bytes as "no shard". */
  static boolean isBlank(byte @Nullable [] value) {
    return value == null || Arrays.equals(value, new byte[value.length]);
  }

  /** Zeroes the shards. */
  @Override
  public synchronized void close() {
    byEpoch.values().forEach(SecretBytes::close);
    byEpoch.clear();
  }
}
