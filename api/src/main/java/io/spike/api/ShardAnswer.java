package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A Keeper's response to {@code POST /v1/store/shard}. Never send status 200 with a null shard: it crashes SPIKE's
 * Nexus.
 *
 * @param shard 32 bytes, not copied; null on errors. The owner must wipe it
 * @param err null on success; written as {@code "Err"}, always present, empty on success
 */
@Json
public record ShardAnswer(@JsonField(kind = "SHARD") byte @Nullable [] shard,
    @JsonField(name = "Err") @Nullable ErrorCode err) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShardAnswer that && err == that.err && Arrays.equals(shard, that.shard);
  }

  @Override
  public int hashCode() {
    return err == null ? 0 : err.hashCode();
  }

  /** Omits the shard. */
  @Override
  public String toString() {
    return "ShardAnswer[" + (shard == null ? "no shard" : shard.length + " bytes") + ", " + err + "]";
  }
}
