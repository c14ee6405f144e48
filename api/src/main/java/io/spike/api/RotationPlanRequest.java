package io.spike.api;

import java.util.List;

/**
 * Requests the rotations that would end an exposure.
 *
 * @param uses rows of an exposure report
 * @param items items and credentials of an incident; only exposed ones count
 * @param after {@code next} of the previous page
 */
@Json
@OmitEmpty
public record RotationPlanRequest(List<SecretUse> uses, List<IncidentItem> items, String after) {

  public RotationPlanRequest {
    uses = List.copyOf(uses);
    items = List.copyOf(items);
  }
}
