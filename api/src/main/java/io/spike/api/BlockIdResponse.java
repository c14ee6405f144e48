package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of blocking or unblocking a SPIFFE ID.
 *
 * @param spiffeId the full ID
 * @param warnings what a block does not cover, or the incidents that an unblock affects
 * @param incident the ID of the incident about a blocked ID; empty if it could not be stored, which a warning explains
 * @param err null on success
 * @param otherIds the subject's further IDs, which are now in the same state
 * @param coversTenantRoles whether so are a person's IDs for the roles of every tenant and folder, also unused ones
 */
@Json
public record BlockIdResponse(String spiffeId, @OmitEmpty List<String> warnings, @OmitEmpty String incident,
    @Nullable ErrorCode err, @OmitEmpty List<String> otherIds, @OmitEmpty boolean coversTenantRoles) {
  /** For one ID. */
  public BlockIdResponse(String spiffeId, List<String> warnings, String incident, @Nullable ErrorCode err) {
    this(spiffeId, warnings, incident, err, List.of(), false);
  }
}
