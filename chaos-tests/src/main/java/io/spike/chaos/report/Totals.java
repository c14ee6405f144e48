package io.spike.chaos.report;

import io.spike.chaos.check.ProgressChecker;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.time.Duration;
import java.util.Locale;

/**
 * Summary statistics of one or several fault test runs.
 *
 * @param timeUnderLoad from the first request to the last request that reads or writes one of the shared test secrets
 *     (registers)
 * @param maxWriteStall between acknowledged writes, not counting outages
 */
public record Totals(Duration timeUnderLoad, long operations, long succeeded, long unknown, long faults,
    long leaderChanges,
    Duration maxWriteStall) {

  public static final Totals ZERO = new Totals(Duration.ZERO, 0, 0, 0, 0, 0, Duration.ZERO);

  public static Totals of(History history) {
    long start = history.operations().mapToLong(Operation::call).min().orElse(0);
    long end = history.operations().filter(operation -> operation.is(Workload.REGISTER)).mapToLong(Operation::call)
        .max().orElse(0);
    return new Totals(Duration.ofNanos(start == 0 ? 0 : Math.max(0, end - start)), history.operations().count(),
        history.operations().filter(operation -> operation.is(Outcome.OK)).count(),
        history.operations().filter(operation -> operation.is(Outcome.UNKNOWN)).count(),
        history.eventsOfType(Event.FaultWindow.class).count(), history.leaderChanges(), Duration
            .ofNanos(
                ProgressChecker.writeStalls(history).stream().mapToLong(ProgressChecker.WriteStall::length).max()
                    .orElse(0)));
  }

  public Totals plus(Totals other) {
    return new Totals(timeUnderLoad.plus(other.timeUnderLoad), operations + other.operations,
        succeeded + other.succeeded,
        unknown + other.unknown, faults + other.faults, leaderChanges + other.leaderChanges,
        maxWriteStall.compareTo(other.maxWriteStall) > 0 ? maxWriteStall : other.maxWriteStall);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT,
        "%d s under load, %d operations (%d succeeded, %d unknown), %d faults, %d leader changes, longest pause %.1f s",
        timeUnderLoad.toSeconds(), operations, succeeded, unknown, faults, leaderChanges,
        maxWriteStall.toMillis() / 1e3);
  }
}
