package io.spike.api;

import java.util.Arrays;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A tenant pilot's request about its tenant-held key, or a shard submission. The owner must wipe it with {@link
 * #close()}.
 *
 * @param name the tenant's name
 * @param threshold the number of shards needed to reconstruct the key; 0 unless setting a new key
 * @param shards 32 bytes each, indexed from 1, not copied: all shards of a new key, or those being submitted; null for
 *     none
 */
@Json
public record TenantKeyRequest(String name, @OmitEmpty @JsonField(min = 1, max = 255) long threshold,
    @OmitEmpty @JsonField(kind = "SHARDS") @Nullable SortedMap<Integer, byte[]> shards)
    implements
      AutoCloseable {

  /** Zeroes the shards. */
  @Override
  public void close() {
    if (shards != null)
      shards.values().forEach(shard -> Arrays.fill(shard, (byte) 0));
  }

  /** Omits the shards. */
  @Override
  public String toString() {
    return "TenantKeyRequest[" + name + ", " + (shards == null ? "no" : shards.size()) + " shards]";
  }
}
