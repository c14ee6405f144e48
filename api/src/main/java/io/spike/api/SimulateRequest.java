package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * Simulates policy changes against recorded accesses: {@code POST /v1/acl/simulate}, which returns a {@link
 * SimulateAnswer}.
 *
 * @param policies the policies to write
 * @param deleted the names of the policies to delete
 * @param since the time of the oldest access to include
 * @param after {@code next} of the previous page; empty for the first
 */
@Json(required = "since")
public record SimulateRequest(@JsonField(kind = "COPIED_POLICIES") List<PutPolicyRequest> policies,
    List<String> deleted, Instant since, @OmitEmpty String after) {

  public SimulateRequest {
    policies = List.copyOf(policies);
    deleted = List.copyOf(deleted);
  }
}
