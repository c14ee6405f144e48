package io.spike.nexus.cluster;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.function.LongSupplier;

/**
 * The free space that a node keeps for recovery: room for the Raft log between two snapshots, a flush and the output
 * of compactions. It is an amount and not a fraction, so a large shared disk does not reach it early. Thread-safe.
 */
public final class DiskReserve {

  /** What a node needs to start. Far below the reserve, in which it must be able to restart. */
  public static final long START_BYTES = 16L << 20;
  /** The next step in every message about a full disk. */
  public static final String ADVICE = "add disk space, remove other programs' files or, if 'spike audit storage' shows "
      + "many records, delete the oldest with 'spike audit storage set --size-limit SIZE'";
  /** The next step when writes are refused, for which a tenant's data may be the cause. */
  public static final String WRITE_ADVICE = ADVICE + "; 'spike tenant usage' shows whether a tenant is the cause";
  private static final long MAX_BYTES = 1L << 30;

  private final LongSupplier freeBytes;
  private final LongSupplier totalBytes;
  private volatile DiskSpace space = DiskSpace.AMPLE;

  public DiskReserve(Path directory) {
    this(directory.toFile()::getUsableSpace, directory.toFile()::getTotalSpace);
  }

  DiskReserve(LongSupplier freeBytes, LongSupplier totalBytes) {
    this.freeBytes = freeBytes;
    this.totalBytes = totalBytes;
  }

  static long bytesFor(long totalBytes) {
    return Math.min(MAX_BYTES, totalBytes / 4);
  }

  public long bytes() {
    return bytesFor(totalBytes.getAsLong());
  }

  public long freeBytes() {
    return freeBytes.getAsLong();
  }

  /** Whether space should be freed without delay, so that the reserve is not reached. */
  public boolean isNear() {
    return space.hasReached(DiskSpace.Level.LOW);
  }

  /** Whether a fast writer could soon change the level. */
  boolean needsFrequentChecks() {
    return space.freeBytes() < 3 * space.reserveBytes();
  }

  /** The result of the last {@link #measure}. Never blocks. */
  DiskSpace space() {
    return space;
  }

  /**
   * Leaving a level takes a margin, so that service does not flap.
   *
   * @param unflushedBytes an upper estimate, which therefore stops only writes
   */
  synchronized DiskSpace measure(long unflushedBytes) {
    long reserve = bytes();
    long free = freeBytes();
    long freeAfterFlush = Math.max(Math.min(free, reserve + reserve / 16), free - unflushedBytes);
    DiskSpace.Level reached = DiskSpace.Level.AMPLE;
    for (DiskSpace.Level level : EnumSet.range(DiskSpace.Level.LOW, DiskSpace.Level.EXHAUSTED)) {
      if (freeAfterFlush < level.threshold(reserve) + (space.hasReached(level) ? reserve / 16 : 0)) {
        reached = level;
      }
    }
    space = new DiskSpace(reached, freeAfterFlush, reserve);
    return space;
  }
}
