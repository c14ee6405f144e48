package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a denial; the response to a {@link WhyRequest}.
 *
 * @param position the position of the denial's entry
 * @param time when the request was denied
 * @param actor the denied caller's SPIFFE ID
 * @param operation the requested operation
 * @param path the request's subject
 * @param rule the rule that denied it, or that no rule allowed it
 * @param count how many denials the record stands for; it describes the last
 * @param near the policies active then that failed on one condition, closest first
 * @param lost the change that revoked the access; null if no policy ever granted it
 * @param allowedNow whether the same request is allowed now
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
 * @param grant the narrowest grant that would allow the request; null if none would, or it is allowed now
 */
@Json
public record WhyAnswer(Position position, Instant time, String actor, String operation, String path, String rule,
    long count, List<Near> near, @Nullable Lost lost, boolean allowedNow, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty String login, @OmitEmpty @Nullable GrantAccessRequest grant) {

  public WhyAnswer {
    near = List.copyOf(near);
    gaps = List.copyOf(gaps);
  }

  /**
   * A policy that failed on only one condition.
   *
   * @param policy its name
   * @param version the version that was active
   * @param missing that condition, as a clause whose subject is the policy
   * @param spiffeIdPattern its SPIFFE ID pattern
   * @param pathPattern its path pattern
   * @param author the SPIFFE ID that wrote that version
   * @param position where it was written
   */
  @Json
  public record Near(String policy, long version, String missing,
      @JsonField(name = "spiffeidPattern") String spiffeIdPattern, String pathPattern, String author,
      Position position) {}

  /**
   * The latest change before the denial that left no policy allowing the access.
   *
   * @param policy the policy that had allowed it
   * @param version the version that had allowed it
   * @param change {@code deleted}, {@code replaced}, or {@code shut out} if the tenant was closed to operators and
   *     their policies
   * @param author the SPIFFE ID that made the change
   * @param position the position of its entry
   * @param time the time of its entry
   */
  @Json
  public record Lost(String policy, long version, @JsonField(oneOf = {"deleted", "replaced", "shut out"}) String change,
      String author, Position position, Instant time) {}
}
