package io.spike.api;

import java.util.Arrays;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What the pilot of a tenant wants of the key that its holders have, or one of their shards. Whoever holds it wipes it by
 * {@link #close()}.
 *
 * @param name of the tenant
 * @param threshold how many shards give the key; 0 where no key is dealt
 * @param shards 32 bytes each by index from 1, not copied: all of a new key, or those that are given back; null for none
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

  /** Never a shard. */
  @Override
  public String toString() {
    return "TenantKeyRequest[" + name + ", " + (shards == null ? "no" : shards.size()) + " shards]";
  }
}
