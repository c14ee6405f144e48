package io.spike.api;

import java.util.List;

/**
 * Accepts gaps of the rotation debt, which then no longer make it incomplete.
 *
 * @param ids up to 1,000 of the gaps' {@code ids}
 * @param reason recorded in the log
 */
@Json(required = {"ids", "reason"})
public record AcknowledgeGapsRequest(List<String> ids, String reason) {

  public static final int MAX_IDS = 1000;

  public AcknowledgeGapsRequest {
    ids = List.copyOf(ids);
  }
}
