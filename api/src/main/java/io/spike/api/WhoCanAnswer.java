package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link WhoCanRequest}.
 *
 * @param identities those seen so far that may do it
 * @param patterns policies that admit others as well: whoever gets such an ID may do it
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record WhoCanAnswer(List<Able> identities, List<Admitting> patterns, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public WhoCanAnswer {
    identities = List.copyOf(identities);
    patterns = List.copyOf(patterns);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public WhoCanAnswer(List<Able> identities, List<Admitting> patterns, @Nullable ErrorCode err) {
    this(identities, patterns, err, List.of());
  }

  /**
   * One that may do it.
   *
   * @param actor SPIFFE ID
   * @param policy the role, or the policy and its version, that allows it
   * @param grant position of the entry that brought that policy; 0.0 for a role
   * @param seen when the log heard of the identity for the last time
   */
  @Json
  public record Able(String actor, String policy, Position grant, Instant seen) {}

  /**
   * A policy that allows it.
   *
   * @param tenant whose it is, empty for the system tenant
   * @param policy its name and version
   * @param pattern what SPIFFE IDs it matches
   * @param grant position of the entry that brought it
   */
  @Json
  public record Admitting(String tenant, String policy, String pattern, Position grant) {}
}
