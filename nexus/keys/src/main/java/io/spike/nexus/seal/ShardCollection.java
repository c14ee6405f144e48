package io.spike.nexus.seal;

import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects verified Shamir shards of one share set to reconstruct its key: the root key or a tenant-held key. Not
 * thread-safe; closing wipes them.
 */
final class ShardCollection implements AutoCloseable {

  private final int threshold;
  private final Map<Integer, SubmittedShard> shardsByIndex = new TreeMap<>();

  private record SubmittedShard(SecretBytes value, String submitter) {}

  ShardCollection(int threshold) {
    this.threshold = threshold;
  }

  /** Validates a shard; returns a message that names it, or null if it is valid. */
  static @Nullable String validationError(ShareCommitments shareSet, int index, SecretBytes shard) {
    OptionalInt match = shareSet.indexOf(shard);
    if (match.isEmpty()) {
      return "shard " + index + " is not valid for root epoch " + Integer.toUnsignedString(shareSet.rootEpoch())
          + ": it is mistyped, or belongs to an older share set or another cluster";
    }
    return match.getAsInt() == index
        ? null
        : "shard " + match.getAsInt() + " was submitted with the wrong index " + index;
  }

  /** Copies a valid shard; returns false for a duplicate. {@code submitter} is a SPIFFE ID. */
  boolean add(int index, SecretBytes shard, String submitter) {
    if (shardsByIndex.containsKey(index)) {
      return false;
    }
    shardsByIndex.put(index, new SubmittedShard(shard.duplicate(), submitter));
    return true;
  }

  int collectedCount() {
    return shardsByIndex.size();
  }

  int remainingCount() {
    return Math.max(0, threshold - shardsByIndex.size());
  }

  /** Who submitted which shard, for the audit record. */
  String submitters() {
    return shardsByIndex.entrySet().stream().map(each -> "shard " + each.getKey() + " by " + each.getValue().submitter)
        .collect(Collectors.joining(", "));
  }

  /** The key, for the caller to check and close. Requires that no more shards are needed. */
  SecretBytes reconstructKey() {
    List<Shard> shards = new ArrayList<>();
    shardsByIndex.forEach((index, each) -> shards.add(new Shard(index, each.value)));
    return Shamir.combine(shards.subList(0, threshold));
  }

  @Override
  public void close() {
    shardsByIndex.values().forEach(each -> each.value.close());
    shardsByIndex.clear();
  }

  /** Numbers only. */
  @Override
  public String toString() {
    return "ShardCollection[" + shardsByIndex.size() + " of " + threshold + "]";
  }
}
