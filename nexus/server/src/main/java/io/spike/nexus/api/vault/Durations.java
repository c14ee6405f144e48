package io.spike.nexus.api.vault;

import io.spike.api.text.GoDuration;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations as Vault's clients do. Stateless. */
final class Durations {

  /** Longer than any meaningful duration. */
  private static final Duration MAX = Duration.ofDays(36_500);
  /** The maximum length in characters; parsing a number takes superlinear time. */
  private static final int MAX_LENGTH = 100;
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");
  private static final Pattern DAYS = Pattern.compile("([0-9]{1,5})d");

  private Durations() {}

  /**
   * Parses {@code 90}, {@code 1h30m} or {@code 2d}, with an optional leading minus, to nanoseconds.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  static long parse(String text) {
    return text.startsWith("-") ? -parseUnsigned(text.substring(1)) : parseUnsigned(text);
  }

  private static long parseUnsigned(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException("a duration must be at most " + MAX_LENGTH + " characters long");
    }
    if (text.isEmpty() || text.matches("0+(s|m|h)?")) {
      return 0;
    }
    if (SECONDS.matcher(text).matches()) {
      return Duration.ofSeconds(Long.parseLong(text)).toNanos();
    }
    Matcher days = DAYS.matcher(text);
    return days.matches()
        ? Duration.ofDays(Long.parseLong(days.group(1))).toNanos()
        : GoDuration.parse(text, MAX).toNanos();
  }

  static String format(long nanos) {
    return GoDuration.format(Duration.ofNanos(nanos));
  }
}
