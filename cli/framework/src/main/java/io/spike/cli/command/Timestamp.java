package io.spike.cli.command;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date or time in a flag or a file: RFC 3339, or one of the related forms that {@code date}, Python, Go, PostgreSQL and
 * YAML libraries print. Forms such as 01/02/2026 and zone abbreviations are ambiguous, and are not accepted.
 *
 * @param start its first instant; in UTC if the text has no offset
 * @param precision the interval that it covers, because printed times are truncated
 * @param isLocalTime whether it has a time of day but no offset
 */
public record Timestamp(Instant start, ChronoUnit precision, boolean isLocalTime) {

  private static final Pattern TEXT = Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)"
      + "(?:(?:T|\\h+)(?<time>\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{0,9})?)?)"
      + "\\h*(?<zone>Z|UTC|GMT|(?<offset>[+-]\\d\\d[\\d:]*)(?: [A-Z]{3,5})?)?)?", Pattern.CASE_INSENSITIVE);

  /** Throws {@link DateTimeException} for any other text, and for a day or time that does not exist. */
  public static Timestamp parse(String text) {
    Matcher fields = TEXT.matcher(text.strip());
    if (!fields.matches())
      throw new DateTimeException("unrecognized time format");
    LocalDate date = LocalDate.parse(fields.group("date"));
    String time = fields.group("time");
    if (time == null)
      return new Timestamp(date.atStartOfDay().toInstant(ZoneOffset.UTC), ChronoUnit.DAYS, false);
    ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(fields.group("offset"), "Z"));
    return new Timestamp(date.atTime(LocalTime.parse(time.replace(',', '.'))).toInstant(offset), precisionOf(time),
        fields.group("zone") == null);
  }

  private static ChronoUnit precisionOf(String time) {
    // Nothing prints a time without seconds, and a person who restores to 10:12 does not mean 10:12:59.
    if (time.length() == "03:04:05".length())
      return ChronoUnit.SECONDS;
    return time.length() == "03:04:05.678".length() ? ChronoUnit.MILLIS : ChronoUnit.NANOS;
  }

  /** The last instant that it covers. */
  Instant end() {
    return start.plus(1, precision).minusNanos(1);
  }
}
