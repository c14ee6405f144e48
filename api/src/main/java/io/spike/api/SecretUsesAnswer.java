package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link SecretUsesRequest}.
 *
 * @param uses in no order; one that goes on on the next page is there again, for the caller to add up
 * @param next what the next page begins after, empty for the last; a page may be empty and not the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record SecretUsesAnswer(List<SecretUse> uses, String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public SecretUsesAnswer {
    uses = List.copyOf(uses);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public SecretUsesAnswer(List<SecretUse> uses, String next, @Nullable ErrorCode err) {
    this(uses, next, err, List.of());
  }
}
