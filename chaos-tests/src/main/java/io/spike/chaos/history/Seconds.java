package io.spike.chaos.history;

import java.util.Locale;

/** Formats a fault test's timestamps, which are nanoseconds since its start, as seconds. */
public final class Seconds {

  private Seconds() {}

  public static String format(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
