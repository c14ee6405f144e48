package io.spike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every time format that a command prints can be parsed. A truncated timestamp means the end of its interval. */
class PointInTimeParsingTest {

  private static final InstantSource NOON = InstantSource.fixed(Instant.parse("2026-12-23T12:00:00Z"));

  @ParameterizedTest
  @CsvSource({
      "1.42, 1.42",
      // secret metadata get, policy get, audit query --entries, and each with -f json
      "2026-12-23 10:12:15 UTC, 2026-12-23T10:12:15.999999999Z",
      "2026-12-23T10:12:15Z, 2026-12-23T10:12:15.999999999Z",
      "2026-12-23T10:12:15.123Z, 2026-12-23T10:12:15.123999999Z",
      "2026-12-23T10:12:15.123456789Z, 2026-12-23T10:12:15.123456789Z",
      // date --rfc-3339=seconds, and RFC 3339 with another offset
      "2026-12-23 10:12:15+01:00, 2026-12-23T09:12:15.999999999Z",
      "2026-12-22T20:12:15.5-05:00, 2026-12-23T01:12:15.500Z",
      "2026-12-23T10:12+0100, 2026-12-23T09:12:00Z",
      "2026-12-22, 2026-12-22T23:59:59.999999999Z",
      "2026-12-23, 2026-12-23T12:00:00Z",
      "90s, 2026-12-23T11:58:30Z",
      "30m, 2026-12-23T11:30:00Z",
      "2h, 2026-12-23T10:00:00Z",
      "7d, 2026-12-16T12:00:00Z"})
  void supportedFormatsParse(String text, String moment) {
    assertThat(PointInTimeParser.parse(text, NOON)).hasToString(moment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yesterday", "5", "2w", "-2h", "2026-13-01", "2026-12-23 10:12:15", "2026-12-23T10Z",
      "2026-12-23 10:12:61 UTC", "2026-12-23T10:12:15 CET"})
  void unsupportedFormatErrorListsFormats(String text) {
    assertThatThrownBy(() -> PointInTimeParser.parse(text, NOON)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("'" + text + "' is not a log position or a time").hasMessageContainingAll("1.42",
            "2026-01-02T03:04:05Z",
            "'2026-01-02 03:04:05 UTC'", "2026-01-02 or 2h");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1969-12-31", "999999999d"})
  void timeBeforeUnixEpochIsRejected(String text) {
    assertThatThrownBy(() -> PointInTimeParser.parse(text, NOON)).isInstanceOf(IllegalArgumentException.class);
  }
}
