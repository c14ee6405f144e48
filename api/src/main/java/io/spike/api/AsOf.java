package io.spike.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/** The point in time of a read; the value of the header {@link Headers#AS_OF}. */
public sealed interface AsOf {

  /** The state after a log entry; sequence numbers start at 1. */
  record At(Position position) implements AsOf {

    @Override
    public String toString() {
      return position.toString();
    }
  }

  /**
   * The state after the last entry at or before this time. Limited to 1970 to 2261, because log time is in nanoseconds.
   */
  record When(Instant instant) implements AsOf {

    private static final Instant END = Instant.parse("2262-01-01T00:00:00Z");

    /** Throws {@link IllegalArgumentException} if the time is out of range. */
    public When {
      if (instant.isBefore(Instant.EPOCH) || !instant.isBefore(END)) {
        throw new IllegalArgumentException("time " + instant + " is not between 1970 and 2261");
      }
    }

    @Override
    public String toString() {
      return instant.toString();
    }
  }

  /**
   * Parses {@code 1.42} or {@code 2026-01-02T03:04:05.6Z} (RFC 3339, any offset), as {@code toString} writes them.
   * Throws {@link IllegalArgumentException} for anything else.
   */
  static AsOf parse(String text) {
    if (text.indexOf('T') < 0) {
      return new At(Position.parse(text));
    }
    try {
      return new When(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("'" + text + "' is not a timestamp such as 2026-01-02T03:04:05Z", e);
    }
  }
}
