package io.spike.nexus.cluster;

import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How fast the store grows: the entries of the last seven days, each taken to be as large as all are on average. So it is known at once
 * after a start, and the same on every node but for how far its files are merged. Immutable.
 *
 * @param bytes of the store's files
 * @param daily bytes more a day; 0 while the log is too young to tell
 */
record StoreGrowth(long bytes, long daily) {

  private static final Duration LOOKED_AT = Duration.ofDays(7);
  private static final Duration MIN = Duration.ofHours(1);
  private static final double DAY = TimeUnit.DAYS.toNanos(1);
  private static final int STEP = 1024;

  /** Of what a node holds now; empty while it has no store or nothing in it. Reads some entries. */
  static Optional<StoreGrowth> of(LogStore log, Instant now) {
    LogState state = log.state();
    if (state.sequence() == 0) {
      return Optional.empty();
    }
    long end = TimeUnit.SECONDS.toNanos(now.getEpochSecond());
    long begin = end - LOOKED_AT.toNanos();
    try {
      long before = log.sequenceAt(begin, state.sequence());
      long first = before == 0 ? log.requireEntry(1).header().logTime() : begin;
      // A young store has all it holds in memory and in its write-ahead log.
      return log.load().filter(load -> load.bytes() > 0)
          .map(load -> of(load.bytes(), state.sequence(), state.sequence() - before, end - first));
    } catch (IllegalStateException _) {
      // The files are being replaced by those of another node.
      return Optional.empty();
    }
  }

  /**
   * Where {@code late} of all {@code entries} came within a time.
   *
   * @param nanos how long that was
   */
  static StoreGrowth of(long bytes, long entries, long late, long nanos) {
    return new StoreGrowth(bytes,
        nanos < MIN.toNanos() ? 0 : (long) ((double) bytes / entries * late / (nanos / DAY)));
  }

  /** One clause for people. */
  String describe() {
    return daily == 0 ? inWords(bytes) : inWords(bytes) + ", " + inWords(daily) + " more a day";
  }

  private static String inWords(long size) {
    double number = size;
    for (String unit : new String[]{"bytes", "KiB", "MiB", "GiB"}) {
      if (number < STEP) {
        return String.format(Locale.ROOT, number < 10 && !unit.equals("bytes") ? "%.1f %s" : "%.0f %s", number, unit);
      }
      number /= STEP;
    }
    return String.format(Locale.ROOT, "%.1f TiB", number);
  }
}
