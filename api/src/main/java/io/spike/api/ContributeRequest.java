package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/store/contribute} to a Keeper, which returns an {@link EmptyAnswer}.
 *
 * @param shard 32 bytes, not copied; null if absent or null. The owner must wipe it
 */
@Json
public record ContributeRequest(@JsonField(kind = "SHARD") byte @Nullable [] shard) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ContributeRequest that && Arrays.equals(shard, that.shard);
  }

  @Override
  public int hashCode() {
    return shard == null ? 0 : shard.length;
  }

  /** Omits the shard. */
  @Override
  public String toString() {
    return "ContributeRequest[" + (shard == null ? "no shard" : shard.length + " bytes") + "]";
  }
}
