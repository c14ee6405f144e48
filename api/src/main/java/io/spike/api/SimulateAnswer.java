package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link SimulateRequest}.
 *
 * @param effects the access lost or gained; an effect may appear again on the next page, for the caller to merge
 * @param accesses the number of recorded accesses examined
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 * @param matches on the first page, what each written policy matches now, whatever was requested
 */
@Json
public record SimulateAnswer(List<Effect> effects, long accesses, @OmitEmpty String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty List<PolicyMatches> matches) {

  public SimulateAnswer {
    effects = List.copyOf(effects);
    gaps = List.copyOf(gaps);
    matches = List.copyOf(matches);
  }

  /**
   * An access that one identity would lose or gain.
   *
   * @param gains true if a denied access would be allowed, false for the reverse
   * @param actor the identity's SPIFFE ID
   * @param operation such as {@code secret get}
   * @param path the request's subject
   * @param rule the policy that allows it, before or after the change
   * @param count how often it was requested
   * @param last when it was last requested
   */
  @Json
  public record Effect(boolean gains, String actor, String operation, String path, String rule, long count,
      Instant last) {}
}
