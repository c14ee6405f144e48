package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Break-glass grants, which give superusers access to a closed tenant's values.
 *
 * @param grants the grant just given, or the most recent ones, newest first
 */
@Json
public record TenantGrantsAnswer(List<Grant> grants, @Nullable ErrorCode err) {

  /**
   * One grant.
   *
   * @param position the position of its entry
   * @param time when it was given
   * @param until when it expires; equal to {@code time} if it only ended the previous grant
   * @param actor the requester's SPIFFE ID
   * @param reason the requester's justification
   */
  @Json
  public record Grant(Position position, Instant time, Instant until, String actor, String reason) {}
}
