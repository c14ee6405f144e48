package io.spike.nexus.cluster;

import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The store's growth rate, estimated from the number of entries in the last seven days and the average entry size. It
 * is therefore known right after a start, and is the same on every node apart from compaction. Immutable.
 *
 * @param bytes the size of the store's files
 * @param bytesPerDay growth in bytes per day; 0 while the log is too new to estimate
 */
record StoreGrowth(long bytes, long bytesPerDay) {

  private static final Duration WINDOW = Duration.ofDays(7);
  private static final Duration MIN_WINDOW = Duration.ofHours(1);
  private static final double NANOS_PER_DAY = TimeUnit.DAYS.toNanos(1);
  private static final int UNIT_FACTOR = 1024;

  /** Estimates the current growth by reading a few entries; empty while the store is missing or empty. */
  static Optional<StoreGrowth> of(LogStore log, Instant now) {
    LogState state = log.state();
    if (state.sequence() == 0) {
      return Optional.empty();
    }
    long end = TimeUnit.SECONDS.toNanos(now.getEpochSecond());
    long begin = end - WINDOW.toNanos();
    try {
      long sequenceBeforeWindow = log.sequenceAt(begin, state.sequence());
      long windowStartNanos = sequenceBeforeWindow == 0 ? log.requireEntry(1).header().logTime() : begin;
      // A new store keeps all its data in memory and in its write-ahead log.
      return log.databaseLoad().filter(load -> load.bytes() > 0)
          .map(load -> of(load.bytes(), state.sequence(), state.sequence() - sequenceBeforeWindow,
              end - windowStartNanos));
    } catch (IllegalStateException _) {
      // The files are being replaced by those of another node.
      return Optional.empty();
    }
  }

  /**
   * The growth if {@code recentEntries} of the {@code entries} were written recently.
   *
   * @param periodNanos the length of that period
   */
  static StoreGrowth of(long bytes, long entries, long recentEntries, long periodNanos) {
    return new StoreGrowth(bytes,
        periodNanos < MIN_WINDOW.toNanos()
            ? 0
            : (long) ((double) bytes / entries * recentEntries / (periodNanos / NANOS_PER_DAY)));
  }

  /** A human-readable clause. */
  String describe() {
    return bytesPerDay == 0
        ? formatBytes(bytes)
        : formatBytes(bytes) + ", growing by " + formatBytes(bytesPerDay) + " per day";
  }

  private static String formatBytes(long size) {
    double number = size;
    for (String unit : new String[]{"bytes", "KiB", "MiB", "GiB"}) {
      if (number < UNIT_FACTOR) {
        return String.format(Locale.ROOT, number < 10 && !unit.equals("bytes") ? "%.1f %s" : "%.0f %s", number, unit);
      }
      number /= UNIT_FACTOR;
    }
    return String.format(Locale.ROOT, "%.1f TiB", number);
  }
}
