package io.spike.nexus.cluster;

import java.util.Comparator;

/**
 * How full a node's disk is.
 *
 * @param freeBytes what is left once the store has flushed its recent writes
 * @param reserveBytes the size of its {@link DiskReserve}
 */
public record DiskSpace(Level level, long freeBytes, long reserveBytes) {

  public static final DiskSpace AMPLE = new DiskSpace(Level.AMPLE, Long.MAX_VALUE, 0);
  static final Comparator<DiskSpace> EMPTIEST_FIRST = Comparator.comparing(DiskSpace::level)
      .thenComparing(DiskSpace::freeBytes, Comparator.reverseOrder());

  /** In the order in which a filling disk reaches them. Nodes exchange the names. */
  public enum Level {
    AMPLE(Double.POSITIVE_INFINITY),
    /** The writes of the fastest-growing tenants are refused. */
    LOW(2),
    /** The writes of all tenants are refused. */
    READ_ONLY(1.5),
    /** Reads are refused too, unless the audit log has a size limit. */
    RESERVE(1),
    /** Reads are refused in any case: the size limit has not stopped the growth. */
    EXHAUSTED(0.5);

    private final double reserves;

    Level(double reserves) {
      this.reserves = reserves;
    }

    /** The free space below which it applies. */
    long threshold(long reserveBytes) {
      return (long) (reserves * (double) reserveBytes);
    }
  }

  public boolean hasReached(Level other) {
    return level.compareTo(other) >= 0;
  }

  /** The bytes that can be written before the disk reaches a level. */
  public long bytesUntil(Level other) {
    return hasReached(other) ? 0 : Math.max(0, freeBytes - other.threshold(reserveBytes));
  }
}
