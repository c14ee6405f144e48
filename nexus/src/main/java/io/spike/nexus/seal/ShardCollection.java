package io.spike.nexus.seal;

import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.SecretBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Right shards of one deal on their way to its root key. One thread at a time; closing zeroes them. */
final class ShardCollection implements AutoCloseable {

  private final ShareCommitments shareSet;
  private final Map<Integer, Held> held = new TreeMap<>();

  private record Held(SecretBytes value, String giver) {}

  ShardCollection(ShareCommitments shareSet) {
    this.shareSet = shareSet;
  }

  /** What is wrong with a shard, one sentence that names it; null when it is the one it is said to be. */
  static @Nullable String fault(ShareCommitments shareSet, int index, SecretBytes shard) {
    OptionalInt match = shareSet.indexOf(shard);
    if (match.isEmpty()) {
      return "shard " + index + " is not of the deal of root epoch " + Integer.toUnsignedString(shareSet.rootEpoch())
          + ": it is mistyped, of an older deal or of another cluster";
    }
    return match.getAsInt() == index ? null : "shard " + match.getAsInt() + " is given as shard " + index;
  }

  /**
   * Takes a copy of a shard that {@link #fault} finds nothing wrong with; false when it is there already.
   *
   * @param giver SPIFFE ID of who gave it
   */
  boolean add(int index, SecretBytes shard, String giver) {
    if (held.containsKey(index)) {
      return false;
    }
    held.put(index, new Held(shard.duplicate(), giver));
    return true;
  }

  int collected() {
    return held.size();
  }

  int remaining() {
    return Math.max(0, shareSet.threshold() - held.size());
  }

  /** Who gave which shard, for the record. */
  String givers() {
    return held.entrySet().stream().map(each -> "shard " + each.getKey() + " by " + each.getValue().giver)
        .collect(Collectors.joining(", "));
  }

  /** The root key, for the caller to check and close; only when none remains. */
  SecretBytes key() {
    List<Shard> shards = new ArrayList<>();
    held.forEach((index, each) -> shards.add(new Shard(index, each.value)));
    return Shamir.combine(shards.subList(0, shareSet.threshold()));
  }

  @Override
  public void close() {
    held.values().forEach(each -> each.value.close());
    held.clear();
  }

  /** Numbers only. */
  @Override
  public String toString() {
    return "ShardCollection[" + held.size() + " of " + shareSet.threshold() + "]";
  }
}
