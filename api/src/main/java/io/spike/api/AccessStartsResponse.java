package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Each time that on-demand access was started, newest first.
 *
 * @param gaps why starts may be missing, as clauses
 */
@Json
public record AccessStartsResponse(List<AccessStart> starts, @OmitEmpty List<String> gaps, @Nullable ErrorCode err) {

  /**
   * One start.
   *
   * @param subject the login or SPIFFE ID that started it
   * @param until the end that it was given
   * @param running false once it has expired, or was revoked or replaced
   * @param grant the name of the on-demand grant's policy
   */
  @Json
  public record AccessStart(Instant time, String subject, String level, String path, Instant until, boolean running,
      String reason,
      String grant) {}
}
