package io.spike.api.secret;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The weekly periods in which a routine rotation may start, written as {@code [DAYS] HH:MM-HH:MM [ZONE]}.
 *
 * @param days on which a period starts
 * @param length of a period, also when the clocks change during it
 */
public record MaintenanceWindow(Set<DayOfWeek> days, LocalTime start, Duration length, ZoneId zone) {
  private static final Pattern FORMAT = Pattern
      .compile("(?:([A-Za-z,-]{1,64}) )?(\\d\\d:\\d\\d)-(\\d\\d:\\d\\d)(?: (\\S{1,64}))?");
  private static final Duration MIN_LENGTH = Duration.ofMinutes(10);

  /** Throws {@link IllegalArgumentException} with a message for users. */
  public static MaintenanceWindow parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches())
      throw new IllegalArgumentException(
          "a window is '[DAYS] HH:MM-HH:MM [ZONE]', such as 'Sat,Sun 02:00-04:00 Europe/Berlin'");
    try {
      LocalTime start = LocalTime.parse(parts.group(2));
      Duration length = Duration.between(start, LocalTime.parse(parts.group(3).replace("24:00", "00:00")));
      length = length.isPositive() ? length : length.plusDays(1);
      if (length.compareTo(MIN_LENGTH) < 0)
        throw new IllegalArgumentException("a window must last at least " + MIN_LENGTH.toMinutes() + " minutes");
      return new MaintenanceWindow(parseDays(Objects.requireNonNullElse(parts.group(1), "Mon-Sun")), start, length,
          ZoneId.of(Objects.requireNonNullElse(parts.group(4), "UTC")));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("the window's time or zone is invalid: " + e.getMessage(), e);
    }
  }

  private static Set<DayOfWeek> parseDays(String text) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : text.split(",", -1)) {
      String[] ends = range.split("-", 2);
      DayOfWeek last = parseDay(ends[ends.length - 1]);
      for (DayOfWeek day = parseDay(ends[0]); day != last; day = day.plus(1))
        days.add(day);
      days.add(last);
    }
    return Set.copyOf(days);
  }

  private static DayOfWeek parseDay(String name) {
    return Stream.of(DayOfWeek.values())
        .filter(day -> name.length() >= 3 && day.name().startsWith(name.toUpperCase(Locale.ROOT))).findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("'" + name + "' is not a day; write days as Sat,Sun or Mon-Fri"));
  }

  /** The first moment from {@code time} on at which the window is open. */
  public Instant nextOpen(Instant time) {
    for (LocalDate date = LocalDate.ofInstant(time, zone).minusDays(2);; date = date.plusDays(1)) {
      Instant opens = ZonedDateTime.of(date, start, zone).toInstant();
      if (days.contains(date.getDayOfWeek()) && time.isBefore(opens.plus(length)))
        return time.isAfter(opens) ? time : opens;
    }
  }
}
