package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The on-demand grants that the caller can start. */
@Json
public record OnDemandGrantsResponse(List<OnDemandGrant> grants, @Nullable ErrorCode err) {

  /**
   * One grant.
   *
   * @param maxSeconds how long started access can last
   * @param startedUntil the end of the access that the caller has started from it; null if none is running
   */
  @Json
  public record OnDemandGrant(String path, String level, long maxSeconds, @OmitEmpty @Nullable Instant startedUntil) {}
}
