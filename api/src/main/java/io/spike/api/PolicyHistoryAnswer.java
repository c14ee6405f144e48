package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link PolicyHistoryRequest}: a page of what happened to a policy.
 *
 * @param changes newest first, at most {@link Limits#MAX_POLICY_CHANGES}; empty on an error alone
 * @param next where the next page begins; 0 when this is the last one
 * @param err null on success
 */
@Json
public record PolicyHistoryAnswer(List<Change> changes, @OmitEmpty long next, @Nullable ErrorCode err) {

  /** Copies the list. */
  public PolicyHistoryAnswer {
    changes = List.copyOf(changes);
  }

  /**
   * A version that was written, or that ended.
   *
   * @param version from 1
   * @param deleted whether it was deleted here; else it was written
   * @param position of the entry
   * @param time its log time
   * @param actor SPIFFE ID of who did it; empty where the log has it no longer
   */
  @Json
  public record Change(long version, boolean deleted, Position position, Instant time, String actor) {}
}
