package io.spike.nexus.log;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Conversions for log time, the timestamp of event log entries: nanoseconds since 1970-01-01T00:00:00Z. */
public final class Clocks {

  private static final long MAX_LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private Clocks() {}

  public static long nanos(InstantSource clock) {
    return nanos(clock.instant());
  }

  /** An instant between 1678 and 2262. */
  public static long nanos(Instant instant) {
    return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
  }

  /**
   * Describes stalled log time. While it is ahead of the leader's clock, because of an earlier leader or a clock that
   * was set back, it advances by one nanosecond per entry.
   *
   * @param clock the leader's clock
   * @return a clause; empty if log time is within half a second of the clock
   */
  public static Optional<String> stalledLogTimeWarning(long logTime, long clock) {
    long ahead = logTime - clock;
    return ahead <= MAX_LEAD_NANOS
        ? Optional.empty()
        : Optional.of(
            "log time is paused: it is " + TimeUnit.NANOSECONDS.toMillis(ahead) + " ms ahead of the leader's clock");
  }

  public static Instant instant(long nanos) {
    return Instant.ofEpochSecond(0, nanos);
  }

  /** For a time in which 0 stands for none. */
  public static @Nullable Instant instantOrNull(long nanos) {
    return nanos == 0 ? null : instant(nanos);
  }
}
