package io.spike.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.secret.MaintenanceWindow;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationRuleTest {
  private static @Nullable String error(String window, DerivedKey... keys) {
    return new RotationRule("db", List.of("password"), "user", 32, 0, 0, window, List.of(keys)).validationError();
  }

  @Test
  void templateEncodesOnlyWhereItSaysSo() {
    assertThat(new DerivedKey("", "k", "{{p|url}} {\"a\":{{ p | raw }}}").render(key -> "a b+@/$1\\é*~"))
        .isEqualTo("a%20b%2B%40%2F%241%5C%C3%A9%2A~ {\"a\":a b+@/$1\\é*~}");
  }

  @ParameterizedTest
  @CsvSource({"url, {{password}}, encoding", "url, {{password|url}}@{{host|raw}}, can refer only",
      "url, u:hunter2@db, must contain", "user, {{password|raw}}, both rotated and derived"})
  void invalidTemplateIsNamedButNotQuoted(String key, String template, String cause) {
    assertThat(error("", new DerivedKey("", key, template))).contains(cause).doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({"02:00-04:00, 2027-01-01T03:59:00Z, 2027-01-01T03:59:00Z",
      "02:00-04:00, 2027-01-01T04:00:00Z, 2027-01-02T02:00:00Z",
      "Fri 23:00-01:00, 2027-01-02T00:30:00Z, 2027-01-02T00:30:00Z",
      "sat-mon 00:00-24:00, 2027-01-05T00:00:00Z, 2027-01-09T00:00:00Z",
      "Sun 02:00-03:00 Europe/Berlin, 2027-03-27T00:00:00Z, 2027-03-28T01:00:00Z"})
  void windowSpansMidnightAndClockChanges(String window, Instant time, Instant open) {
    assertThat(MaintenanceWindow.parse(window).nextOpen(time)).isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({"0 3 * * SAT, HH:MM", "Sa 02:00-04:00, not a day", "25:00-04:00, invalid", "02:00-04:00 Mars, invalid",
      "02:00-02:01, at least"})
  void invalidWindowIsRejected(String window, String cause) {
    assertThat(error(window)).contains(cause);
  }
}
