package io.spike.bench;

import java.util.Locale;
import java.util.Optional;

/**
 * A measured value and its target.
 *
 * @param figure empty if the step did not produce one
 * @param bound whether {@code limit} is a minimum or a maximum
 * @param failed operations that failed during the measurement
 * @param isTolerant whether the value is valid despite failures
 */
record Goal(String what, Optional<Figure> figure, Bound bound, double limit, long failed, boolean isTolerant) {

  /** The direction of the limit. */
  enum Bound {
    AT_LEAST("at least"), AT_MOST("at most");

    private final String words;

    Bound(String words) {
      this.words = words;
    }

    private boolean holds(double value, double limit) {
      return this == AT_LEAST ? value >= limit : value <= limit;
    }
  }

  /** Whether there is a valid value within the limit. */
  boolean isReached() {
    return isSound() && figure.filter(some -> bound.holds(some.value(), limit)).isPresent();
  }

  private boolean isSound() {
    return figure.isPresent() && (failed == 0 || isTolerant);
  }

  String verdict() {
    if (!isSound())
      return "no sound figure";
    return isReached() ? "reached" : "missed";
  }

  String aim() {
    return String.format(Locale.ROOT, "%s %.2f", bound.words, limit);
  }

  /** A table row: the value, its range over the rounds, the target and the verdict. */
  String line() {
    return String.format(Locale.ROOT, "%-56s %8s %19s, goal %s: %s%s", what,
        figure.map(some -> number(some.value())).orElse("-"),
        figure.filter(some -> some.rounds().size() > 1)
            .map(some -> "(" + number(some.lowest()) + " - " + number(some.highest()) + ")").orElse(""),
        aim(), verdict(), failed == 0 ? "" : ", " + failed + " failed");
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
