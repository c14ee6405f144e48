package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a restore.
 *
 * @param collected the number of valid shards that the leader holds
 * @param remaining how many more it needs
 * @param restored whether the root key is restored
 * @param note a notice for the operator (extension); null, and omitted, if there is none
 * @param err null on success
 * @param needsKeepers whether the root key is restored, but too few Keepers respond to unseal a restarted node (extension)
 */
@Json
public record RestoreAnswer(long collected, long remaining, boolean restored, @OmitEmpty @Nullable String note,
    @Nullable ErrorCode err, @OmitEmpty boolean needsKeepers) {

  /** A response that reports no missing Keepers. */
  public RestoreAnswer(long collected, long remaining, boolean restored, @Nullable String note,
      @Nullable ErrorCode err) {
    this(collected, remaining, restored, note, err, false);
  }

  /** An error response. */
  public static RestoreAnswer failed(ErrorCode err) {
    return new RestoreAnswer(0, 0, false, null, err);
  }
}
