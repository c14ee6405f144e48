package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a rotation plan.
 *
 * @param steps one for each exposed secret, by path
 * @param next the {@code after} of the next page; empty on the last
 * @param err null on success
 */
@Json
public record RotationPlanResponse(List<RotationPlanStep> steps, @OmitEmpty String next, @Nullable ErrorCode err) {

  public RotationPlanResponse {
    steps = List.copyOf(steps);
  }
}
