package io.spike.spring;

import org.jspecify.annotations.Nullable;

/** Stops an application that cannot get its secrets. */
final class SpikeStartupException extends RuntimeException {

  private final String problem;
  private final String action;

  SpikeStartupException(String problem, String action, @Nullable Throwable cause) {
    super(problem + " " + action, cause);
    this.problem = problem;
    this.action = action;
  }

  String problem() {
    return problem;
  }

  String action() {
    return action;
  }
}
