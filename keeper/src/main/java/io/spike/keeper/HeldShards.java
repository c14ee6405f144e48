package io.spike.keeper;

import io.spike.api.KeeperState;
import io.spike.store.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The shards a Keeper holds, in locked memory only, and who may replace them. Thread-safe.
 *
 * <p>SPIKE's Keeper lets anyone overwrite its shard, so that a second bootstrap destroys the first one's key. Here
 * Nexus may replace always, since it proves by commitments what belongs where; Bootstrap may fill a Keeper that is empty, and
 * replace a different shard only if the call is marked forced and no Nexus has contributed since the start.
 *
 * <p>A Nexus of ours says which root epoch a shard is of, and which other epoch's shard stays beside it: during a rotation of
 * the root key a Keeper holds one of each. Who says nothing of epochs, as SPIKE does, finds one slot.
 */
final class HeldShards implements AutoCloseable {

  /** How many there can be. */
  static final int SLOTS = 2;
  /** The root epoch of shards whose contributor named none; no real one. */
  static final int UNNAMED = 0;
  private static final int BYTES = 32;

  /** Who contributes. */
  enum Contributor {
    NEXUS, BOOTSTRAP
  }

  /** What became of a contribution. */
  enum Outcome {
    TAKEN, REPLACED, UNCHANGED, REFUSED
  }

  private final TreeMap<Integer, SecretBytes> byEpoch = new TreeMap<>(Integer::compareUnsigned);
  private boolean fromNexus;
  /** The newest root epoch that Nexus has requested. */
  private int requested = UNNAMED;
  /** Whether the shards came from disk and may be outdated: nobody has requested or contributed one since. */
  private boolean unconfirmed;

  /**
   * Copies {@code offered}, 32 bytes that the caller wipes, where the rules allow it, and zeroes the shards of all epochs
   * but these two.
   *
   * @param epoch of the shard offered, {@link #UNNAMED} where that is not said
   * @param kept the epoch whose shard stays beside it, {@link #UNNAMED} for none
   */
  synchronized Outcome contribute(byte[] offered, Contributor contributor, boolean forced, int epoch, int kept) {
    boolean empty = byEpoch.isEmpty();
    if (contributor == Contributor.NEXUS) {
      fromNexus = true;
    } else if (byEpoch.values().stream().anyMatch(shard -> shard.matches(offered))) {
      return Outcome.UNCHANGED;
    } else if (!empty && (!forced || fromNexus)) {
      return Outcome.REFUSED;
    }
    if (contributor == Contributor.NEXUS && epoch != UNNAMED && isOfAnEpochBefore(epoch, kept)) {
      return Outcome.REFUSED;
    }
    SecretBytes before = copyOf(epoch);
    boolean same = before != null && before.matches(offered);
    boolean replaces = !empty && !same && (before != null || kept == UNNAMED);
    SecretBytes added = SecretBytes.copyOf(offered);
    byEpoch.entrySet().removeIf(held -> {
      boolean stays = kept != UNNAMED && held.getKey() == kept && kept != epoch;
      if (!stays) {
        held.getValue().close();
      }
      return !stays;
    });
    byEpoch.put(epoch, added);
    unconfirmed = false;
    return same ? Outcome.UNCHANGED : replaces ? Outcome.REPLACED : Outcome.TAKEN;
  }

  /**
   * Whether taking this would lose the shard of a later root epoch: only a node that does not know yet that it leads no more,
   * and that the root key was rotated since, asks for that. Who restores an older cluster restarts the Keepers.
   */
  private boolean isOfAnEpochBefore(int epoch, int kept) {
    int newest = byEpoch.isEmpty() ? UNNAMED : byEpoch.lastKey();
    return Integer.compareUnsigned(epoch, newest) < 0 && kept != newest;
  }

  /** The shard of an epoch, or one that might be: its contributor named none. */
  private @Nullable SecretBytes copyOf(int epoch) {
    SecretBytes named = byEpoch.get(epoch);
    return named == null ? byEpoch.get(UNNAMED) : named;
  }

  /**
   * A heap copy for the caller to wipe; null when there is none.
   *
   * @param epoch {@link #UNNAMED} for that of the newest
   */
  synchronized byte @Nullable [] copy(int epoch) {
    Map.Entry<Integer, SecretBytes> newest = byEpoch.lastEntry();
    SecretBytes held = epoch != UNNAMED ? copyOf(epoch) : newest == null ? null : newest.getValue();
    return held == null ? null : held.copy();
  }

  /** Notes that Nexus has requested the shard of this epoch, which tells the Keeper what is current. */
  synchronized void requested(int epoch) {
    unconfirmed = false;
    if (Integer.compareUnsigned(epoch, requested) > 0) {
      requested = epoch;
    }
  }

  /** Whether this Keeper holds the current shard, as far as it can know without the commitments. */
  synchronized boolean isCurrent() {
    if (byEpoch.isEmpty() || unconfirmed) {
      return false;
    }
    return copyOf(requested) != null || Integer.compareUnsigned(byEpoch.lastKey(), requested) > 0;
  }

  /** All shards for the caller to wipe: u32 root epoch and 32 bytes each. */
  synchronized byte[] all() {
    ByteBuffer all = ByteBuffer.allocate(byEpoch.size() * (Integer.BYTES + BYTES));
    byEpoch.forEach((epoch, shard) -> {
      byte[] copy = shard.copy();
      all.putInt(epoch).put(copy);
      Arrays.fill(copy, (byte) 0);
    });
    return all.array();
  }

  /**
   * Takes what {@link #all} gave, into an empty Keeper; throws for anything else. What is of a named root epoch counts as given by
   * Nexus; the rest may be left of a bootstrap that failed, which a forced one replaces.
   */
  synchronized void restore(byte[] all) {
    if (all.length == 0 || all.length > SLOTS * (Integer.BYTES + BYTES) || all.length % (Integer.BYTES + BYTES) != 0) {
      throw new IllegalArgumentException("these are no shards");
    }
    for (ByteBuffer in = ByteBuffer.wrap(all); in.hasRemaining();) {
      int epoch = in.getInt();
      byte[] shard = new byte[BYTES];
      in.get(shard);
      byEpoch.put(epoch, SecretBytes.take(shard));
      fromNexus |= epoch != UNNAMED;
    }
    unconfirmed = true;
  }

  synchronized KeeperState state() {
    return byEpoch.isEmpty() ? KeeperState.EMPTY : KeeperState.HOLDS_SHARD;
  }

  /** Whether SPIKE's wire format reads these 32 bytes as "no shard". */
  static boolean isNothing(byte @Nullable [] value) {
    return value == null || Arrays.equals(value, new byte[value.length]);
  }

  /** Zeroes the shards. */
  @Override
  public synchronized void close() {
    byEpoch.values().forEach(SecretBytes::close);
    byEpoch.clear();
  }
}
