package io.spike.nexus;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.management.NotificationEmitter;

/**
 * Warns when the Java heap is nearly full. Secret names live on the heap, so it grows with them. A collector that frees
 * almost nothing keeps all processors busy without ever raising an error that ends the process.
 */
final class HeapUsageMonitor {

  private static final double WARNING_THRESHOLD = 0.9;
  /** The minimum time between warnings; the JVM reports every collection. */
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);
  private static final long MIB = 1 << 20;

  private HeapUsageMonitor() {}

  /** Calls {@code onWarning} at most every ten minutes while the heap is nearly full, until the process ends. */
  static void start(Consumer<String> onWarning) {
    start(WARNING_THRESHOLD, onWarning);
  }

  /** As above, with the threshold given as a fraction of the heap. */
  static void start(double fraction, Consumer<String> onWarning) {
    ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isCollectionUsageThresholdSupported())
        // Long-lived objects are in the largest pool.
        .max(Comparator.comparingLong(pool -> pool.getUsage().getMax()))
        .ifPresent(pool -> watch(pool, fraction, onWarning));
  }

  private static void watch(MemoryPoolMXBean pool, double fraction, Consumer<String> onWarning) {
    pool.setCollectionUsageThreshold((long) (pool.getUsage().getMax() * fraction));
    AtomicLong nextWarningNanos = new AtomicLong(System.nanoTime());
    ((NotificationEmitter) ManagementFactory.getMemoryMXBean()).addNotificationListener((notification, _) -> {
      long now = System.nanoTime();
      if (notification.getType().equals(MemoryNotificationInfo.MEMORY_COLLECTION_THRESHOLD_EXCEEDED)
          && now - nextWarningNanos.get() >= 0) {
        nextWarningNanos.set(now + WARNING_INTERVAL.toNanos());
        onWarning.accept(message(pool.getCollectionUsage()));
      }
    }, null, null);
  }

  private static String message(MemoryUsage usage) {
    return "the Java heap is nearly full: usage after garbage collection is " + usage.getUsed() / MIB + " of "
        + usage.getMax() / MIB
        + " MiB, so garbage collection will use more and more CPU; increase the heap (-Xmx in "
        + "SPIKE_JVM_OPTIONS, or --heap for 'spike dev')";
  }
}
