package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Submits one recovery shard: {@code POST /v1/operator/restore}, which returns a {@link RestoreAnswer}. The owner must
 * wipe it with {@link #close()}.
 *
 * @param id the shard's index, from 1
 * @param shard 32 bytes, not copied; null if absent or null
 * @param label the text after the third colon of a holder's shard; empty for an exported shard
 */
@Json
public record RestoreRequest(@JsonField(min = 1) long id,
    @JsonField(kind = "SHARD") byte @Nullable [] shard, @OmitEmpty String label) implements AutoCloseable {

  /** Zeroes the shard. */
  @Override
  public void close() {
    if (shard != null)
      Arrays.fill(shard, (byte) 0);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RestoreRequest that && id == that.id && Arrays.equals(shard, that.shard)
        && label.equals(that.label);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(id);
  }

  /** Omits the shard. */
  @Override
  public String toString() {
    return "RestoreRequest[" + id + ", " + (shard == null ? "no shard" : shard.length + " bytes") + "]";
  }
}
