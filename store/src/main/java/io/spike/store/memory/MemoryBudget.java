package io.spike.store.memory;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Sizes a node's caches and queues so that together they fit its memory limit. It affects speed and backpressure, never what is
 * stored, so nodes of one cluster may have different budgets.
 *
 * @param limit bytes the process may use: the container's limit, or the machine's memory
 * @param heap maximum size of the Java heap, in bytes
 */
public record MemoryBudget(long limit, long heap) {

  public static final long MIB = 1 << 20;
  /** A node refuses to start with less. */
  public static final long MIN_LIMIT = 512 * MIB;
  public static final MemoryBudget PROCESS = new MemoryBudget(
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
      Runtime.getRuntime().maxMemory());

  /** What the JVM needs outside the heap: classes, compiled code, thread stacks and network buffers. */
  private static final long JVM_OVERHEAD = 256 * MIB;
  /** What RocksDB uses at full size, including the temporary store in which a backup is verified. */
  private static final long FULL_NATIVE_CACHES = 640 * MIB;
  private static final int MAX_NATIVE_REDUCTION = 12;
  private static final int HEAP_SHARES = 16;

  /** Returns the size for a buffer or queue on the heap: {@code max}, or a sixteenth of the heap if that is less. */
  public long heapShare(long max) {
    return Math.min(max, heap / HEAP_SHARES);
  }

  /** Returns the size for a RocksDB cache or memtable: {@code max}, reduced in proportion to the memory outside the heap. */
  public long nativeShare(long max) {
    double available = (double) (limit - heap - JVM_OVERHEAD) / FULL_NATIVE_CACHES;
    return Math.clamp((long) (max * available), max / MAX_NATIVE_REDUCTION, max);
  }

  /** Why a node must not start with this budget. */
  public Optional<String> refusal() {
    return limit >= MIN_LIMIT
        ? Optional.empty()
        : Optional.of("the memory limit is " + limit / MIB + " MiB, but a node needs at least " + MIN_LIMIT / MIB
            + " MiB; raise the limit of its container or service");
  }

  /** Why a node with this budget may be killed for exceeding its limit. */
  public Optional<String> warning() {
    return heap + JVM_OVERHEAD <= limit
        ? Optional.empty()
        : Optional.of(
            "a heap of " + heap / MIB + " MiB leaves less than " + JVM_OVERHEAD / MIB + " MiB of the memory limit of "
                + limit / MIB + " MiB, so the kernel may kill this node; lower -Xmx or raise the limit");
  }
}
