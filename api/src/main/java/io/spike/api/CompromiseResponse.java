package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the latest recovery from a compromise. It is complete if it has started and no step remains.
 *
 * @param startedAt when it started; null if there was none
 * @param remaining the steps that the cluster has yet to finish
 * @param blocked the steps that wait for a person
 * @param manual what the cluster cannot replace, and people must
 * @param plan the plan of a new recovery, for a check with {@code isolatedAt}
 */
@Json
public record CompromiseResponse(@OmitEmpty @Nullable Instant startedAt, List<String> remaining, List<String> blocked,
    List<String> manual, @OmitEmpty @Nullable CompromisePlan plan) {

  public CompromiseResponse withPlan(CompromisePlan other) {
    return new CompromiseResponse(startedAt, remaining, blocked, manual, other);
  }
}
