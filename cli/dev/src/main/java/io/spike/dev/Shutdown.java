package io.spike.dev;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Graceful shutdown on Ctrl-C or SIGTERM. Callers of {@link #await} get an exception, unwind and call {@link #markCleanupDone};
 * the JVM waits a limited time for that. Thread-safe.
 */
final class Shutdown {

  private static final Duration CLEANUP_TIMEOUT = ServerTraining.stopTimeout(Duration.ofSeconds(40));
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch done = new CountDownLatch(1);

  /** Thrown from {@link #await} on shutdown. */
  static final class ShutdownRequestedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ShutdownRequestedException() {
      super("shutdown requested", null, false, false);
    }
  }

  private Shutdown() {}

  /** Starts listening for signals. */
  static Shutdown install() {
    Shutdown shutdown = new Shutdown();
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("shutdown").unstarted(shutdown::requestAndAwaitCleanup));
    return shutdown;
  }

  /** Waits for {@code time}; throws {@link ShutdownRequestedException} as soon as shutdown is requested. */
  void await(Duration time) {
    try {
      if (requested.await(time.toNanos(), TimeUnit.NANOSECONDS))
        throw new ShutdownRequestedException();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new ShutdownRequestedException();
    }
  }

  /** Waits until {@code condition} holds; after {@code limit}, throws {@link DevException} with the message. */
  void await(BooleanSupplier condition, Duration limit, Supplier<String> timeoutMessage) throws DevException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0)
        throw new DevException(timeoutMessage.get());
      await(POLL_INTERVAL);
    }
  }

  boolean isRequested() {
    return requested.getCount() == 0;
  }

  /** Signals that cleanup is complete. */
  void markCleanupDone() {
    done.countDown();
  }

  private void requestAndAwaitCleanup() {
    requested.countDown();
    try {
      if (!done.await(CLEANUP_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        Runtime.getRuntime().halt(1);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
