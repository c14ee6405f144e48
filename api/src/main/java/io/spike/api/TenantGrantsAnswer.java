package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Break-glass periods, which give superusers access to a closed tenant's values.
 *
 * @param grants the period just started, or the most recent ones, newest first
 */
@Json
public record TenantGrantsAnswer(List<Grant> grants, @Nullable ErrorCode err) {

  /**
   * One period.
   *
   * @param position the position of its entry
   * @param time when it was given
   * @param until when it expires; equal to {@code time} if it only ended the previous period
   * @param actor the requester's SPIFFE ID
   * @param reason the requester's justification
   */
  @Json
  public record Grant(Position position, Instant time, Instant until, String actor, String reason) {}
}
