package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link PolicyHistoryRequest}: a page of a policy's history.
 *
 * @param changes newest first, at most {@link Limits#MAX_POLICY_CHANGES}; empty only on errors
 * @param next where the next page begins; 0 for the last
 * @param err null on success
 */
@Json
public record PolicyHistoryAnswer(List<Change> changes, @OmitEmpty long next, @Nullable ErrorCode err) {

  public PolicyHistoryAnswer {
    changes = List.copyOf(changes);
  }

  /**
   * A write or deletion of a policy version.
   *
   * @param version from 1
   * @param deleted whether this is a deletion
   * @param position the entry's position
   * @param time its log time
   * @param actor the caller's SPIFFE ID; empty if the log no longer has it
   */
  @Json
  public record Change(long version, boolean deleted, Position position, Instant time, String actor) {}
}
