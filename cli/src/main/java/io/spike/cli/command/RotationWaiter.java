package io.spike.cli.command;

import io.spike.api.Backoff;
import io.spike.api.GoDuration;
import io.spike.api.Rotation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Waits until the rotation controller has done or failed the rotations that a command requested. */
public final class RotationWaiter {

  private static final String WAIT = "--wait";
  private static final Backoff POLLING = Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(1));

  private final Duration limit;

  private RotationWaiter(Duration limit) {
    this.limit = limit;
  }

  public static Command addTo(Command command) {
    return command
        .with(
            Flag.value("DURATION", "how long to wait for the rotation controller; 0 to not wait (default: 2m)", WAIT));
  }

  public static RotationWaiter of(ParsedArguments parsed) throws CommandException {
    String text = parsed.value(WAIT, "2m");
    try {
      return new RotationWaiter(text.equals("0") ? Duration.ZERO : GoDuration.parse(text));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(WAIT + ": " + e.getMessage() + ".");
    }
  }

  /** Reports each outcome as a notice, and returns whether none has failed or timed out. */
  public boolean await(SpikeClient client, List<Rotation> requested, Console console) {
    if (limit.isZero()) {
      requested.forEach(each -> console.notice("requested the rotation of " + each.path()));
      return true;
    }
    long deadline = System.nanoTime() + limit.toNanos();
    boolean succeeded = true;
    for (Rotation request : requested) {
      succeeded &= await(client, request, deadline, console);
    }
    return succeeded;
  }

  private boolean await(SpikeClient client, Rotation request, long deadline, Console console) {
    String path = request.path();
    for (long poll = 0;; poll++) {
      Rotation now = client.rotations().get(path).orElse(null);
      if (now != null && now.completed() >= request.requested()) {
        console.notice("rotated " + path + " to version " + now.version());
        return true;
      }
      String problem = now == null
          ? "its rule was removed"
          : now.failures() > request.failures()
              ? now.error() + "; the controller will retry"
              : System.nanoTime() - deadline > 0 ? timeoutAdvice(now) : null;
      if (problem != null) {
        console.notice("did not rotate " + path + ": " + problem);
        return false;
      }
      LockSupport.parkNanos(POLLING.delay(poll).toNanos());
    }
  }

  private String timeoutAdvice(Rotation rotation) {
    return "no result within " + GoDuration.format(limit) + ". The request stays open; "
        + (rotation.id().isEmpty()
            ? "check that 'spike rotator' runs and may read, write and execute this path"
            : "see 'spike secret rotation get'");
  }
}
