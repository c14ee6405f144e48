package io.spike.bench;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One step of {@code spike bench all}.
 *
 * @param name as used by {@code --only} and the results file
 * @param title a description
 * @param expected approximate duration on two cores
 * @param isShared whether it uses the shared cluster; other steps start their own
 * @param work runs the step
 */
record Step(String name, String title, Duration expected, boolean isShared, Work work) {

  /** Runs a step. */
  @FunctionalInterface
  interface Work {

    /**
     * Measures.
     *
     * @param shared the cluster of those steps; null for the others
     */
    Outcome run(@Nullable Shared shared) throws BenchException, InterruptedException;
  }

  /** The shared cluster and its session. */
  record Shared(OwnCluster cluster, Session session) {}

  /**
   * The result of a step.
   *
   * @param report null if nothing was measured
   * @param isWell whether nothing failed
   */
  record Outcome(@Nullable Report report, boolean isWell) {}
}
