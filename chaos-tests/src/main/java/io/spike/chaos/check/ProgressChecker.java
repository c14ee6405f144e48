package io.spike.chaos.check;

import io.spike.chaos.history.Event.Exit;
import io.spike.chaos.history.Event.FaultWindow;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.Recovery;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that writes resume in time whenever a quorum is possible, that all servers recover after each fault, and that
 * none exits without a reason.
 */
public final class ProgressChecker implements Checker {

  /** Covers the start of three JVMs after a total failure, on a busy machine. */
  public static final Duration MAX_WRITE_STALL = Duration.ofSeconds(30);

  /** An interval without an acknowledged write, outside the faults that cause an outage. */
  public record WriteStall(long start, long end) {

    public long length() {
      return end - start;
    }
  }

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    writeStalls(history).stream().filter(stall -> stall.length() > MAX_WRITE_STALL.toNanos())
        .forEach(stall -> violations
            .add("no write was acknowledged from " + Seconds.format(stall.start()) + " to "
                + Seconds.format(stall.end())));
    history.eventsOfType(Recovery.class).filter(recovery -> !recovery.problem().isEmpty())
        .forEach(recovery -> violations
            .add("the cluster had not recovered at " + Seconds.format(recovery.end()) + ": " + recovery.problem()));
    history.eventsOfType(Exit.class).filter(exit -> !exit.expected()).forEach(exit -> violations
        .add("%s exited with code %d before %s".formatted(exit.server(), exit.code(), Seconds.format(exit.time()))));
    return violations;
  }

  public static List<WriteStall> writeStalls(History history) {
    List<Operation> writes = DurabilityChecker.registerWrites(history);
    List<FaultWindow> outages = history.eventsOfType(FaultWindow.class).filter(FaultWindow::outage).toList();
    List<Long> ends = new ArrayList<>();
    writes.stream().filter(write -> write.is(Outcome.OK)).map(Operation::end).sorted().forEach(ends::add);
    long lastCall = writes.stream().mapToLong(Operation::call).max().orElse(0);
    ends.add(lastCall);
    List<WriteStall> stalls = new ArrayList<>();
    long previous = writes.stream().mapToLong(Operation::call).min().orElse(0);
    for (long end : ends) {
      long start = previous;
      for (FaultWindow outage : outages) {
        if (outage.start() < end && outage.end() > start) {
          stalls.add(new WriteStall(start, Math.max(start, outage.start())));
          start = Math.min(end, outage.end());
        }
      }
      stalls.add(new WriteStall(start, Math.max(start, end)));
      previous = end;
    }
    return stalls;
  }
}
