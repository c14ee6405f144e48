package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link SimulateRequest}.
 *
 * @param effects who would lose or gain what; the same may come again on the next page, to be added up
 * @param accesses how many recorded accesses were looked at
 * @param next what the next page begins after; empty for the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record SimulateAnswer(List<Effect> effects, long accesses, @OmitEmpty String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public SimulateAnswer {
    effects = List.copyOf(effects);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public SimulateAnswer(List<Effect> effects, long accesses, String next, @Nullable ErrorCode err) {
    this(effects, accesses, next, err, List.of());
  }

  /**
   * What one identity would no longer be allowed, or from then on.
   *
   * @param gains whether it would be allowed what was denied; else denied what is allowed
   * @param actor SPIFFE ID
   * @param operation such as {@code secret get}
   * @param path about what
   * @param rule the policy that allows it, now or then
   * @param count how often it was asked for
   * @param last when, the last time
   */
  @Json
  public record Effect(boolean gains, String actor, String operation, String path, String rule, long count,
      Instant last) {}
}
