package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why somebody was denied something; answer to {@link WhyRequest}.
 *
 * @param position of the denial's entry
 * @param time when it was denied
 * @param actor SPIFFE ID of who was denied
 * @param operation what was asked for
 * @param path about what
 * @param rule that denied it, or that there is none which allows it
 * @param count how many denials the record stands for; it tells of the last of them
 * @param near policies in force then that lacked one thing, what lacked least first
 * @param lost what took the access away; null where no policy ever gave it
 * @param allowedNow whether the same is allowed today
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record WhyAnswer(Position position, Instant time, String actor, String operation, String path, String rule,
    long count, List<Near> near, @Nullable Lost lost, boolean allowedNow, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public WhyAnswer {
    near = List.copyOf(near);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public WhyAnswer(Position position, Instant time, String actor, String operation, String path, String rule,
      long count, List<Near> near, @Nullable Lost lost, boolean allowedNow, @Nullable ErrorCode err) {
    this(position, time, actor, operation, path, rule, count, near, lost, allowedNow, err, List.of());
  }

  /**
   * A policy that would have allowed it, but for one thing.
   *
   * @param policy its name
   * @param version that was in force
   * @param missing a clause whose subject is the policy
   * @param spiffeIdPattern whom it is about
   * @param pathPattern on what
   * @param author SPIFFE ID of who wrote that version
   * @param position where it was written
   */
  @Json
  public record Near(String policy, long version, String missing,
      @JsonField(name = "spiffeidPattern") String spiffeIdPattern, String pathPattern, String author,
      Position position) {}

  /**
   * The newest change before the denial after which no policy allowed it any more.
   *
   * @param policy that had allowed it
   * @param version that had
   * @param change {@code deleted}, {@code replaced}, or {@code shut out} where the tenant was closed to operators and their policies
   * @param author SPIFFE ID of who did that
   * @param position of that entry
   * @param time of that entry
   */
  @Json
  public record Lost(String policy, long version, @JsonField(oneOf = {"deleted", "replaced", "shut out"}) String change,
      String author, Position position, Instant time) {}
}
