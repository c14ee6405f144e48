package io.spike.api.wire;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Go's {@code time.Time} as text: RFC 3339 with up to nine digits after the second, trailing zeros trimmed. */
public final class GoTime {

  private GoTime() {}

  /** In UTC; the year must have four digits. */
  public static String format(Instant time) {
    OffsetDateTime utc = time.atOffset(ZoneOffset.UTC);
    if (utc.getYear() < 0 || utc.getYear() > 9999) {
      throw new IllegalArgumentException("year " + utc.getYear() + " cannot be represented in RFC 3339");
    }
    StringBuilder text = new StringBuilder(30);
    appendPadded(text, utc.getYear(), 1000).append('-');
    appendPadded(text, utc.getMonthValue(), 10).append('-');
    appendPadded(text, utc.getDayOfMonth(), 10).append('T');
    appendPadded(text, utc.getHour(), 10).append(':');
    appendPadded(text, utc.getMinute(), 10).append(':');
    appendPadded(text, utc.getSecond(), 10);
    if (utc.getNano() != 0) {
      appendPadded(text.append('.'), utc.getNano(), 100_000_000);
      while (text.charAt(text.length() - 1) == '0') {
        text.setLength(text.length() - 1);
      }
    }
    return text.append('Z').toString();
  }

  /** With any offset; throws {@link DateTimeException} for anything but RFC 3339. */
  public static Instant parse(String text) {
    return OffsetDateTime.parse(text).toInstant();
  }

  /** Appends zero-padded digits, starting at place value {@code highestPlaceValue}. */
  private static StringBuilder appendPadded(StringBuilder text, int number, int highestPlaceValue) {
    for (int unit = highestPlaceValue; unit > 0; unit /= 10) {
      text.append((char) ('0' + number / unit % 10));
    }
    return text;
  }
}
