package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.history.Event;
import java.io.IOException;

/** The ways in which the backup target fails. */
public enum TargetOutage {
  STOPPED, HANGING;

  void inject(FaultInjection injection) throws IOException, InterruptedException {
    long start = begin(injection.environment());
    injection.holdFault();
    end(injection.environment(), start);
  }

  /** Returns the start time, once a write has been acknowledged that the target cannot have. */
  public long begin(Environment environment) throws IOException, InterruptedException {
    switch (this) {
      case STOPPED -> environment.cluster().archive().kill();
      case HANGING -> environment.cluster().archive().setPaused(true);
    }
    long start = environment.recorder().elapsedNanos();
    Await.until("a write succeeds without the backup target", () -> environment.recorder().hasProgressSince(start));
    return start;
  }

  public void end(Environment environment, long start) throws IOException, InterruptedException {
    environment.recorder().add(new Event.TargetOutage(start, environment.recorder().elapsedNanos()));
    switch (this) {
      case STOPPED -> environment.cluster().archive().start();
      case HANGING -> environment.cluster().archive().setPaused(false);
    }
  }
}
