package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to an {@link UnusedRequest}.
 *
 * @param secrets the unread secrets; unused policies follow on the last page
 * @param next the cursor for the next page, empty for the last; a page may be empty without being the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record UnusedAnswer(List<Unused> secrets, List<Unused> policies, String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  public UnusedAnswer {
    secrets = List.copyOf(secrets);
    policies = List.copyOf(policies);
    gaps = List.copyOf(gaps);
  }

  /**
   * An unused secret or policy.
   *
   * @param name a secret's path, or a policy's tenant (if any) and name
   * @param written when it was last written
   * @param used when it was last used; null for never
   */
  @Json
  public record Unused(String name, Instant written, @Nullable Instant used) {}
}
