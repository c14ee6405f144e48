package io.spike.nexus.cluster;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The free space that a node keeps for recovery: room for the Raft log between two snapshots, a flush and the output
 * of compactions. It is an amount and not a fraction, so a large shared disk does not reach it early. Thread-safe.
 */
public final class DiskReserve {

  /** What a node needs to start. Far below the reserve, in which it must be able to restart. */
  public static final long START_BYTES = 16L << 20;
  /** The next step in every message about a full disk. */
  public static final String ADVICE = "limit the audit log with 'spike audit storage set --size-limit SIZE', or add disk space";
  private static final long MAX_BYTES = 1L << 30;

  private final LongSupplier freeBytes;
  private final LongSupplier totalBytes;
  private volatile boolean reached;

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
    return freeBytes() < 2 * bytes();
  }

  /** The result of the last {@link #measure}. Never blocks. */
  public boolean isReached() {
    return reached;
  }

  /** Leaving the reserve takes a margin, so that service does not flap. */
  synchronized void measure() {
    long reserve = bytes();
    reached = freeBytes() < (reached ? reserve + reserve / 16 : reserve);
  }
}
