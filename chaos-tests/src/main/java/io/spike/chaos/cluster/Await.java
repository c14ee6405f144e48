package io.spike.chaos.cluster;

import java.io.IOException;
import java.time.Duration;

/** Polls for a condition. */
public final class Await {

  /** After a snapshot install, a node first erases destroyed values from its files, which can take a minute. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration INTERVAL = Duration.ofMillis(200);

  @FunctionalInterface
  public interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private Await() {}

  /** Returns whether the condition came true in time. */
  public static boolean within(Duration limit, Condition condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      Thread.sleep(INTERVAL);
    }
    return true;
  }

  public static void until(String description, Condition condition) throws IOException, InterruptedException {
    if (!within(DEFAULT_TIMEOUT, condition)) {
      throw new IOException("timed out after " + DEFAULT_TIMEOUT.toSeconds() + " s waiting until " + description);
    }
  }
}
