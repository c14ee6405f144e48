package io.spike.cli.command;

import io.spike.api.AsOf;
import io.spike.api.Position;
import io.spike.api.secret.AttributeRules;
import io.spike.cli.line.CommandException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a point in time: a log position, a timestamp as commands print it, a date or a time ago. Printed timestamps
 * are truncated, so one covers its whole second or millisecond.
 */
public final class PointInTimeParser {

  private static final Pattern POSITION = Pattern.compile("[0-9]+\\.[0-9]+");
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})([smhd])");

  private PointInTimeParser() {}

  /** Throws {@link IllegalArgumentException} listing the valid formats. Relative times count from {@code clock}. */
  static AsOf parse(String text, InstantSource clock) {
    if (POSITION.matcher(text).matches())
      return new AsOf.At(Position.parse(text));
    return new AsOf.When(lastInstantOf(text, clock.instant()));
  }

  private static Timestamp timestamp(String text) {
    try {
      Timestamp timestamp = Timestamp.parse(text);
      // At a shell, it could as well mean local time as UTC.
      if (timestamp.isLocalTime())
        throw new DateTimeException("the time has no offset");
      return timestamp;
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a log position or a time; use a form such as 1.42, 2026-01-02T03:04:05Z, "
              + "'2026-01-02 03:04:05 UTC', 2026-01-02 or 2h (two hours ago)",
          e);
    }
  }

  /** The first instant of a time, a date, or how long ago; throws {@link IllegalArgumentException} as {@link #parse}. */
  static Instant parseStart(String text, InstantSource clock) {
    return POSITION.matcher(text).matches() || DURATION.matcher(text).matches()
        ? parseEnd(text, clock)
        : timestamp(text).start();
  }

  /** The last instant that the text covers, such as the end of a date's day. */
  static Instant parseEnd(String text, InstantSource clock) {
    if (parse(text, clock) instanceof AsOf.When(Instant instant))
      return instant;
    throw new IllegalArgumentException("'" + text + "' is a log position, but a time is required");
  }

  /** Parses a flag's value as a timestamp, the start of a date in UTC, or a time after {@code now} such as {@code 90d}. */
  public static Instant parseFuture(String flag, String text, Instant now) throws CommandException {
    Matcher duration = DURATION.matcher(text);
    Instant instant;
    try {
      instant = duration.matches() ? now.plus(duration(duration)) : parseStart(text, InstantSource.fixed(now));
    } catch (DateTimeException | IllegalArgumentException _) {
      throw CommandException
          .usage(flag + ": '" + text + "' is not a time; use a form such as 2026-01-02T03:04:05Z, 2026-01-02 or 90d.");
    }
    String invalid = AttributeRules.time(flag, instant);
    if (invalid != null)
      throw CommandException.usage(invalid + ".");
    return instant;
  }

  private static Duration duration(Matcher duration) {
    return Duration.of(Long.parseLong(duration.group(1)), unit(duration.group(2)));
  }

  private static Instant lastInstantOf(String text, Instant now) {
    Matcher ago = DURATION.matcher(text);
    if (ago.matches())
      return now.minus(duration(ago));
    Timestamp time = timestamp(text);
    // Today has not ended, and future times are rejected.
    boolean isToday = time.precision() == ChronoUnit.DAYS && time.start().equals(now.truncatedTo(ChronoUnit.DAYS));
    return isToday ? now : time.end();
  }

  private static ChronoUnit unit(String letter) {
    return switch (letter) {
      case "s" -> ChronoUnit.SECONDS;
      case "m" -> ChronoUnit.MINUTES;
      case "h" -> ChronoUnit.HOURS;
      default -> ChronoUnit.DAYS;
    };
  }
}
