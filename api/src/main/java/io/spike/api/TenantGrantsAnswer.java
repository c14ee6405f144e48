package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Grants by which superusers got the values of a tenant that is closed to them.
 *
 * @param grants the one just given, or the newest, newest first
 */
@Json
public record TenantGrantsAnswer(List<Grant> grants, @Nullable ErrorCode err) {

  /**
   * One of them.
   *
   * @param position of its entry
   * @param time when it was given
   * @param until when it ends by itself; {@code time} for one that ended the one before
   * @param actor SPIFFE ID of who took it
   * @param reason in their words
   */
  @Json
  public record Grant(Position position, Instant time, Instant until, String actor, String reason) {}
}
