package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * {@code POST /v1/acl/simulate}, answered by a {@link SimulateAnswer}: what changed policies would have meant for recorded accesses.
 *
 * @param policies as they would be written
 * @param deleted names of those that would be deleted
 * @param since time of the oldest access that counts
 * @param after the {@code next} of the page before; empty for the first
 */
@Json(required = "since")
public record SimulateRequest(@JsonField(kind = "COPIED_POLICIES") List<PutPolicyRequest> policies,
    List<String> deleted, Instant since, @OmitEmpty String after) {

  /** Copies the lists. */
  public SimulateRequest {
    policies = List.copyOf(policies);
    deleted = List.copyOf(deleted);
  }
}
