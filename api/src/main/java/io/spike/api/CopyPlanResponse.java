package io.spike.api;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The plan for the first copies of a request.
 *
 * @param steps in the order of the request. Without a refusal there is at least one, and the caller requests the rest again
 * @param refusal why the copy after the last step is impossible; otherwise null
 * @param err null on success
 */
@Json
public record CopyPlanResponse(List<CopyStep> steps, @OmitEmpty @Nullable Refusal refusal, @Nullable ErrorCode err) {

  /**
   * Why a copy is impossible.
   *
   * @param message the cause and the next step
   */
  @Json
  public record Refusal(Kind kind, String message) {}

  /** The kind of a refusal. */
  public enum Kind {
    /** The copy would break a rule. */
    INVALID,
    /** The caller may not read what the plan depends on. */
    DENIED,
    /** The source has no such version. */
    NOT_FOUND,
    /** A secret is not in the expected state. */
    CONFLICT;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads {@link #wire}; throws {@link IllegalArgumentException} for an unknown word. */
    public static Kind fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
