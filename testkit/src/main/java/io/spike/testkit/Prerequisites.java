package io.spike.testkit;

import java.io.IOException;
import org.junit.jupiter.api.Assumptions;

/** Skips a test whose third-party program is missing. With {@code SPIKE_REQUIRE_TOOLS=true}, as in CI, the test fails instead. */
public final class Prerequisites {

  private Prerequisites() {}

  public static void require(boolean available, String name) {
    require(available, name, "true".equals(System.getenv("SPIKE_REQUIRE_TOOLS")));
  }

  static void require(boolean available, String name, boolean strict) {
    if (!available && strict) {
      throw new AssertionError(name + " is not available, and SPIKE_REQUIRE_TOOLS is set");
    }
    Assumptions.assumeTrue(available, name + " is not available");
  }

  /** Requires that this command exits with status 0. */
  public static void requireCommand(String name, String... probe) throws InterruptedException {
    require(start(new ProcessBuilder(probe).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD))
        .waitFor() == 0, name);
  }

  /** Starts a program that the test requires. */
  public static Process start(ProcessBuilder command) {
    try {
      return command.start();
    } catch (IOException e) {
      require(false, command.command().getFirst() + " (" + e.getMessage() + ")");
      throw new AssertionError(e);
    }
  }
}
