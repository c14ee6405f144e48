package io.spike.bench;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One step of {@code spike bench all}.
 *
 * @param name as used by {@code --only} and the results file
 * @param expectedDuration approximate duration on two cores
 * @param usesSharedCluster whether it uses the shared cluster; other steps start their own
 */
record Step(String name, String title, Duration expectedDuration, boolean usesSharedCluster, Work work) {

  /** Runs a step. */
  @FunctionalInterface
  interface Work {

    /** {@code shared} is the shared cluster; null for steps that start their own. */
    Outcome run(@Nullable SharedClusterSession shared) throws BenchException, InterruptedException;
  }

  /** The cluster that consecutive steps reuse, and the setup that they have already done on it. */
  record SharedClusterSession(TemporaryCluster cluster, Session session) {}

  /** The result of a step: its report, null if nothing was measured, and whether nothing failed. */
  record Outcome(@Nullable Report report, boolean succeeded) {}
}
