package io.spike.nexus.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Forecasts when this node's disk will be full. It uses the faster of two rates: the measured loss of free space, which
 * includes other writers, and the store's growth, which is known right after a start. Not thread-safe.
 */
final class DiskForecast {

  /** Warn when the free fraction of the disk is below this. */
  private static final double WARN_FRACTION = 0.15;
  /** Transfer leadership when the free fraction is below this. */
  private static final double CRITICAL_FRACTION = 0.05;
  /** Bounds of the sampling window: a shorter one gives no reliable rate, and a longer one is out of date. */
  private static final Duration MIN_WINDOW = Duration.ofMinutes(30);
  private static final Duration MAX_WINDOW = Duration.ofDays(2);
  private static final Duration WARN_WITHIN = Duration.ofDays(14);
  private static final long SECONDS_PER_MINUTE = 60;
  private static final long DAYS_PER_YEAR = 365;
  private static final double GIB = 1L << 30;

  /** @param limitedBytes what the audit log's size limit covers */
  private record Sample(long second, long freeBytes, long limitedBytes) {}

  /** One a minute, and the newest. */
  private final List<Sample> samples = new ArrayList<>();
  private long totalBytes = 1;
  private long storeBytesPerDay;
  private long reserveBytes;
  private StoreGrowth.Limited limited = StoreGrowth.Limited.NONE;

  /** Records the current {@link StoreGrowth#bytesPerDay}. */
  void setStoreGrowth(long bytesPerDay) {
    storeBytesPerDay = bytesPerDay;
  }

  /** Records the data that stops growing at the size limit, for the samples that follow. */
  void setLimited(StoreGrowth.Limited current) {
    if (current.limit() != limited.limit()) {
      // The rate under another limit predicts nothing.
      samples.clear();
    }
    limited = current;
  }

  /** The disk counts as full when only this much is free. */
  void setReserve(long bytes) {
    reserveBytes = bytes;
  }

  void addSample(long second, long free, long total) {
    totalBytes = Math.max(1, total);
    int count = samples.size();
    if (count > 1 && samples.get(count - 1).second - samples.get(count - 2).second < SECONDS_PER_MINUTE) {
      samples.removeLast();
    }
    samples.add(new Sample(second, free, limited.bytes()));
    while (samples.getFirst().second < second - MAX_WINDOW.toSeconds()) {
      samples.removeFirst();
    }
  }

  private double freeFraction() {
    return samples.isEmpty() ? 1 : (double) samples.getLast().freeBytes / totalBytes;
  }

  /** Whether the disk may be full before anybody has seen the warning. */
  boolean isNearlyFull() {
    return freeFraction() < CRITICAL_FRACTION;
  }

  /** The time until the disk is full; empty while neither rate is known to be positive. */
  Optional<Duration> timeUntilFull() {
    if (samples.isEmpty()) {
      return Optional.empty();
    }
    Sample first = samples.getFirst();
    Sample last = samples.getLast();
    long seconds = last.second - first.second;
    long lost = first.freeBytes - last.freeBytes - (last.limitedBytes - first.limitedBytes);
    Duration minWindow = limited.limit() > 0 ? StoreGrowth.MIN_COMPACTED_WINDOW : MIN_WINDOW;
    double measured = seconds < minWindow.toSeconds() ? 0 : (double) lost / seconds;
    double bytesPerSecond = Math.max(measured, (double) storeBytesPerDay / Duration.ofDays(1).toSeconds());
    long available = Math.max(0, last.freeBytes - reserveBytes);
    double secondsLeft = available / (bytesPerSecond + (double) limited.bytesPerDay() / Duration.ofDays(1).toSeconds());
    if (available > limited.remainingBytes()) {
      secondsLeft = Math.max(secondsLeft, (available - limited.remainingBytes()) / bytesPerSecond);
    }
    return Double.isFinite(secondsLeft) ? Optional.of(Duration.ofSeconds((long) secondsLeft)) : Optional.empty();
  }

  /** A warning for the operator, as a clause; empty while there is ample space. */
  Optional<String> warning() {
    Optional<Duration> timeLeft = timeUntilFull();
    boolean nearReserve = !samples.isEmpty()
        && samples.getLast().freeBytes < DiskSpace.Level.LOW.threshold(reserveBytes);
    if (!nearReserve && freeFraction() >= WARN_FRACTION
        && timeLeft.filter(time -> time.compareTo(WARN_WITHIN) < 0).isEmpty()) {
      return Optional.empty();
    }
    double free = samples.isEmpty() ? 0 : samples.getLast().freeBytes / GIB;
    return Optional
        .of(String.format(Locale.ROOT, "its disk has %.1f GiB free (%d %%)", free, (int) (100 * freeFraction()))
            + timeLeft.map(time -> ", and " + describeTimeUntilFull(time)).orElse(""));
  }

  /** The clause for a time that {@link #timeUntilFull} gave. */
  static String describeTimeUntilFull(Duration timeLeft) {
    long days = timeLeft.toDays();
    if (days >= 100 * DAYS_PER_YEAR) {
      return "will not be full for more than 100 years";
    }
    return "will be full in about " + (days >= 2 * DAYS_PER_YEAR
        ? days / DAYS_PER_YEAR + " years"
        : days >= 2
            ? days + " days"
            : timeLeft.toHours() >= 2 ? timeLeft.toHours() + " hours" : timeLeft.toMinutes() + " min");
  }
}
