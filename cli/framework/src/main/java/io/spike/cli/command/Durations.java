package io.spike.cli.command;

import io.spike.api.text.GoDuration;
import java.time.Duration;

/** Parses the long durations of flags: those of Go, or a number of days such as {@code 30d}. */
public final class Durations {

  private static final Duration MAX = Duration.ofDays(3650);

  private Durations() {}

  /** Throws {@link IllegalArgumentException} unless it is positive and at most 3650 days. */
  public static Duration parse(String text) {
    return GoDuration.parse(daysToHours(text), MAX);
  }

  /** Keeps any text that is not a number of days. */
  public static String daysToHours(String text) {
    return text.matches("[0-9]{1,9}d") ? Duration.ofDays(Long.parseLong(text.replace("d", ""))).toHours() + "h" : text;
  }
}
