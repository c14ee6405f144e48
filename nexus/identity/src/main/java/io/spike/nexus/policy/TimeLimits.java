package io.spike.nexus.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.TimeLimit;
import io.spike.store.policy.PolicyPeriod;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Validates the time limits of the API, and converts them to and from the stored form. */
public final class TimeLimits {

  private static final int MAX_REASON_BYTES = 500;
  private static final long MAX_SECONDS = Duration.ofDays(3650).toSeconds();
  private static final Instant FIRST_END = Instant.parse("2000-01-01T00:00:00Z");
  /** Log time ends in 2262. */
  private static final Instant LAST_END = Instant.parse("2200-01-01T00:00:00Z");

  private TimeLimits() {}

  /** Null if it is valid. */
  public static @Nullable String validationError(TimeLimit limit) {
    Instant until = limit.until();
    if (until == null && limit.onDemandSeconds() == 0) {
      return "a time limit needs an end, or a duration for access on demand";
    }
    if (until != null && (until.isBefore(FIRST_END) || !until.isBefore(LAST_END))) {
      return "until must be between the years 2000 and 2199";
    }
    String error = durationError("onDemandSeconds", limit.onDemandSeconds());
    return error != null ? error : reasonError(limit.reason());
  }

  /** 0 stands for none. */
  public static @Nullable String durationError(String field, long seconds) {
    return seconds < 0 || seconds > MAX_SECONDS ? field + " must be from 1 second to 3650 days" : null;
  }

  public static @Nullable String reasonError(String reason) {
    return reason.getBytes(UTF_8).length > MAX_REASON_BYTES || reason.chars().anyMatch(Character::isISOControl)
        ? "the reason must be one line of at most " + MAX_REASON_BYTES + " bytes"
        : null;
  }

  /** @param limit valid, or null for none */
  public static PolicyPeriod toPeriod(@Nullable TimeLimit limit) {
    if (limit == null) {
      return PolicyPeriod.ALWAYS;
    }
    Instant until = limit.until();
    return new PolicyPeriod(until == null ? 0 : until.getEpochSecond(), limit.onDemandSeconds(), limit.reason(), null);
  }

  public static @Nullable TimeLimit of(PolicyPeriod period) {
    return period.isLimited() ? new TimeLimit(period.end(), period.onDemandSeconds(), period.reason()) : null;
  }
}
