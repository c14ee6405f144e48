package io.spike.api.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations in Go's syntax, which Go SPIKE's variables and flags use: {@code 90s}, {@code 1h30m},
 * {@code 1.5s}.
 */
public final class GoDuration {

  private static final Pattern COMPONENT = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ns|us|µs|ms|s|m|h)");
  private static final Duration DAY = Duration.ofDays(1);

  private GoDuration() {}

  /**
   * Parses a positive duration of at most a day, with nanosecond precision.
   *
   * @throws IllegalArgumentException with a message that quotes {@code text}
   */
  public static Duration parse(String text) {
    return parse(text, DAY);
  }

  /**
   * Parses a positive duration of at most {@code max}, a whole number of hours.
   *
   * @throws IllegalArgumentException as for {@link #parse(String)}
   */
  public static Duration parse(String text, Duration max) {
    Matcher part = COMPONENT.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.find() && part.start() == end) {
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanosPerUnit(part.group(2)))));
      end = part.end();
    }
    if (end == 0 || end < text.length() || nanos.signum() == 0
        || nanos.compareTo(BigDecimal.valueOf(max.toNanos())) > 0) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid duration: expected a value such as 500ms, 30s or 1h30m, at most "
              + max.toHours() + "h");
    }
    return Duration.ofNanos(nanos.longValue());
  }

  /** Formats a duration as Go does: {@code 0s}, {@code 30m0s}, {@code 768h0m0s}. */
  public static String format(Duration duration) {
    if (duration.isNegative()) {
      return "-" + format(duration.negated());
    }
    String seconds = BigDecimal.valueOf(duration.toSecondsPart()).add(BigDecimal.valueOf(duration.toNanosPart(), 9))
        .stripTrailingZeros().toPlainString() + "s";
    String minutes = duration.toMinutes() == 0 ? "" : duration.toMinutesPart() + "m";
    return (duration.toHours() == 0 ? "" : duration.toHours() + "h") + minutes + seconds;
  }

  /** Like {@link #format}, without trailing units that are zero: {@code 1h}, {@code 1h30m}. */
  public static String formatShort(Duration duration) {
    return format(duration).replaceFirst("(?<=m)0s$", "").replaceFirst("(?<=h)0m$", "");
  }

  private static long nanosPerUnit(String name) {
    return switch (name) {
      case "ns" -> 1L;
      case "us", "µs" -> 1_000L;
      case "ms" -> 1_000_000L;
      case "s" -> 1_000_000_000L;
      case "m" -> 60_000_000_000L;
      default -> 3_600_000_000_000L;
    };
  }
}
