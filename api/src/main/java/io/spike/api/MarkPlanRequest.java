package io.spike.api;

import java.util.List;

/**
 * Names the rows of an incident to mark as not secret.
 *
 * @param id the incident
 * @param items the IDs of the rows; resolved ones are skipped
 * @param local whether to mark only in the secrets that have the values, and never in a whole tenant
 * @param reason recorded in the log; required unless all the rows are settings
 * @param after {@code next} of the previous response
 */
@Json(required = {"id", "items"})
public record MarkPlanRequest(String id, List<String> items, @OmitEmpty boolean local, @OmitEmpty String reason,
    @OmitEmpty String after) {

  public MarkPlanRequest {
    items = List.copyOf(items);
  }
}
