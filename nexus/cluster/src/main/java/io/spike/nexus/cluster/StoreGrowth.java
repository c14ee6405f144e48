package io.spike.nexus.cluster;

import io.spike.api.text.ByteSize;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.segment.StorageState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The store's growth rate, estimated from the number of entries in the last seven days and the average entry size. It
 * is therefore known right after a start, and is the same on every node apart from compaction. Immutable.
 *
 * @param bytes the size of the store's files
 * @param bytesPerDay growth in bytes per day, without that of {@code limited}; 0 while the log is too new to estimate
 */
record StoreGrowth(long bytes, long bytesPerDay, Limited limited) {

  private static final Duration WINDOW = Duration.ofDays(7);
  private static final Duration MIN_WINDOW = Duration.ofHours(1);
  private static final double NANOS_PER_DAY = TimeUnit.DAYS.toNanos(1);
  /** In a shorter period, space that is not reclaimed yet would pass for growth. */
  static final Duration MIN_COMPACTED_WINDOW = Duration.ofDays(1);

  /** The audit segments, which grow only up to their size limit. */
  record Limited(long bytes, long bytesPerDay, long limit) {

    static final Limited NONE = new Limited(0, 0, 0);

    long remainingBytes() {
      return Math.max(0, limit - bytes);
    }
  }

  StoreGrowth(long bytes, long bytesPerDay) {
    this(bytes, bytesPerDay, Limited.NONE);
  }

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
      long recentEntries = state.sequence() - sequenceBeforeWindow;
      // A new store keeps all its data in memory and in its write-ahead log.
      return log.databaseLoad().filter(load -> load.bytes() > 0)
          .map(load -> log.storage().enabled()
              ? ofCompacted(log, load.bytes(), state.sequence(), recentEntries, end - windowStartNanos)
              : of(load.bytes(), state.sequence(), recentEntries, end - windowStartNanos));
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

  /**
   * In a compacted log, segments are estimated by the period that they cover. Everything else is permanent, and is
   * spread over all entries ever written.
   */
  private static StoreGrowth ofCompacted(LogStore log, long bytes, long entries, long recentEntries, long periodNanos) {
    StorageState storage = log.storage();
    long permanent = Math.max(storage.tileBytes(), bytes - storage.localBytes() - storage.pendingBytes());
    long permanentPerDay = periodNanos < MIN_COMPACTED_WINDOW.toNanos()
        ? 0
        : of(permanent, entries, recentEntries, periodNanos).bytesPerDay;
    long coveredNanos = LocalAuditHistory.period(log).toNanos();
    long segmentsPerDay = coveredNanos < MIN_WINDOW.toNanos()
        ? 0
        : (long) (storage.localBytes() / (coveredNanos / NANOS_PER_DAY));
    // Far above the limit, as when the archive is down, the limit bounds nothing.
    return storage.sizeLimit() == 0 || LocalAuditHistory.isFarOverLimit(storage)
        ? new StoreGrowth(bytes, permanentPerDay + segmentsPerDay)
        : new StoreGrowth(bytes, permanentPerDay,
            new Limited(storage.localBytes(), segmentsPerDay, storage.sizeLimit()));
  }

  /** A human-readable clause. */
  String describe() {
    String size = ByteSize.format(bytes)
        + (bytesPerDay == 0 ? "" : ", growing by " + ByteSize.format(bytesPerDay) + " per day");
    return limited.limit == 0
        ? size
        : size + "; audit records use " + ByteSize.format(limited.bytes) + " of their limit of "
            + ByteSize.format(limited.limit);
  }
}
