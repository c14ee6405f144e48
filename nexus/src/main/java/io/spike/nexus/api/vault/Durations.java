package io.spike.nexus.api.vault;

import io.spike.api.GoDuration;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Vault's clients send and read them. Pure. */
final class Durations {

  /** More than any of them means. */
  private static final Duration MAX = Duration.ofDays(36_500);
  /** Characters: reading a number takes longer than its digits are many. */
  private static final int LONGEST = 100;
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");
  private static final Pattern DAYS = Pattern.compile("([0-9]{1,5})d");

  private Durations() {}

  /**
   * Nanoseconds of {@code 90}, {@code 1h30m}, {@code 2d}, or any of them behind one minus.
   *
   * @throws IllegalArgumentException with one clause
   */
  static long parse(String text) {
    return text.startsWith("-") ? -length(text.substring(1)) : length(text);
  }

  private static long length(String text) {
    if (text.length() > LONGEST) {
      throw new IllegalArgumentException("a duration has " + LONGEST + " characters at most");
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
