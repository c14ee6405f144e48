package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link ReplacementPlanRequest}.
 *
 * @param plans one for each requested credential
 * @param next while the scan is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record ReplacementPlanResponse(List<ReplacementPlan> plans, @OmitEmpty String next, @Nullable ErrorCode err) {

  public ReplacementPlanResponse {
    plans = List.copyOf(plans);
  }
}
