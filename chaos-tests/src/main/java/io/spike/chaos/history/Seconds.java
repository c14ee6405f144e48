package io.spike.chaos.history;

import java.util.Locale;

/** Formats the times of a history. */
public final class Seconds {

  private Seconds() {}

  public static String format(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
