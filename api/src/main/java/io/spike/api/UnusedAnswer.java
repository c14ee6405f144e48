package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link UnusedRequest}.
 *
 * @param secrets that nobody read; policies that allowed nothing follow on the last page
 * @param next what the next page begins after, empty for the last; a page may be empty and not the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record UnusedAnswer(List<Unused> secrets, List<Unused> policies, String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public UnusedAnswer {
    secrets = List.copyOf(secrets);
    policies = List.copyOf(policies);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public UnusedAnswer(List<Unused> secrets, List<Unused> policies, String next, @Nullable ErrorCode err) {
    this(secrets, policies, next, err, List.of());
  }

  /**
   * Something that nobody used.
   *
   * @param name path of a secret; tenant, if it has one, and name of a policy
   * @param written when it was written the last time
   * @param used when it was used the last time; null for never
   */
  @Json
  public record Unused(String name, Instant written, @Nullable Instant used) {}
}
