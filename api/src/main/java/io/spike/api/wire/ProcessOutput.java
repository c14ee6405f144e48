package io.spike.api.wire;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The buffered standard output and standard error of a server process. Thread-safe. */
public final class ProcessOutput {

  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);
  private static final List<BoundedLines> STREAMS = new CopyOnWriteArrayList<>();

  private ProcessOutput() {}

  static void register(BoundedLines stream) {
    STREAMS.add(stream);
  }

  /** Waits up to two seconds for the buffered lines to be written. Call it last before the process ends. */
  public static void drain() {
    // The thread that ends the process may have been interrupted by the same failure.
    boolean interrupted = Thread.interrupted();
    long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    for (BoundedLines stream : STREAMS) {
      stream.await(Duration.ofNanos(deadline - System.nanoTime()));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
