package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SPIFFE IDs that are blocked.
 *
 * @param blocks sorted by ID
 * @param err null on success
 */
@Json
public record BlockedIdsResponse(List<BlockedId> blocks, @Nullable ErrorCode err) {

  /**
   * One block.
   *
   * @param spiffeId the blocked ID
   * @param blockedAt when the block was written
   * @param blockedBy the SPIFFE ID of its author
   * @param login the author's login; empty for an SVID
   */
  @Json
  public record BlockedId(String spiffeId, Instant blockedAt, String blockedBy, @OmitEmpty String login) {}
}
