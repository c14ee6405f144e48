package io.spike.api;

import java.util.Locale;

/**
 * The result of a login with a secret's published credential.
 *
 * @param outcome the summary
 * @param version the version that was tested
 * @param error the cause of a failure
 * @param rejectedAt where the credential was rejected: {@code target}, or {@code test-url} if the target itself accepted
 *     it; empty if unknown
 */
@Json
public record LoginResult(@JsonField(absent = "NOT_TESTED") Outcome outcome, long version, @OmitEmpty String error,
    @OmitEmpty String rejectedAt) {

  /** The target itself rejected the credential. */
  public static final String AT_TARGET = "target";
  /** Only the target's {@code testUrl} rejected the credential. */
  public static final String AT_TEST_URL = "test-url";

  /** A result that does not say where a credential was rejected. */
  public LoginResult(Outcome outcome, long version, String error) {
    this(outcome, version, error, "");
  }

  /** How a login ended. */
  public enum Outcome {
    /** The credential could not be tried, for example because the target does not list its user. */
    NOT_TESTED,
    /** It logged in, or the rule has no target. */
    ACCEPTED,
    /** The target refused it. It is tried again only on request. */
    REJECTED,
    /** The target was down, or refused the connection for another reason. */
    UNREACHABLE;

    /** The string used in requests and responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static Outcome fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
