package io.spike.cli.command;

import io.spike.api.Backoff;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import io.spike.api.text.GoDuration;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Waits until the rotation controller has done or failed the rotations that a command requested. */
public final class RotationWaiter {

  private static final String WAIT = "--wait";
  private static final String GRANT = "spike access grant ROTATOR_ID FOLDER/ --as rotator";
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

  /** Reports each outcome as a notice, and returns the exit code of a command that requested one. */
  public int await(SpikeClient client, List<Rotation> requested, Console console) {
    if (limit.isZero()) {
      requested.forEach(each -> console.notice("requested the rotation of " + each.path()));
      return ExitCode.OK;
    }
    long deadline = System.nanoTime() + limit.toNanos();
    int exitCode = ExitCode.OK;
    for (Rotation request : requested) {
      exitCode = Math.max(exitCode, await(client, request, deadline, console));
    }
    return exitCode;
  }

  private int await(SpikeClient client, Rotation request, long deadline, Console console) {
    String path = request.path();
    for (long poll = 0;; poll++) {
      Rotation now = client.rotations().get(path).orElse(null);
      if (now != null && now.completed() >= request.requested()) {
        console.notice("rotated " + path + " to version " + now.version());
        return reportResult(now, request.revoke(), console);
      }
      String problem = now == null
          ? "its rule was removed"
          : now.failures() > request.failures()
              ? now.error() + "; the controller will retry"
              : System.nanoTime() - deadline > 0 ? timeoutAdvice(now) : null;
      if (problem != null) {
        console.notice("did not rotate " + path + ": " + problem);
        return ExitCode.UNAVAILABLE;
      }
      LockSupport.parkNanos(POLLING.delay(poll).toNanos());
    }
  }

  private static int reportResult(Rotation rotation, boolean isRevocation, Console console) {
    RotationVerification verification = rotation.verification();
    if (verification != null && isRevocation)
      verification.credentials().stream().filter(each -> !each.covers(rotation.version()))
          .forEach(each -> console.notice("  " + RotationText.describe(each)));
    RotationText.warnings(rotation).forEach(warning -> console.notice("warning: " + warning));
    String problem = verification != null && !verification.derivedError().isEmpty()
        ? verification.derivedError()
        : isRevocation && rotation.oldestValidVersion() != 0
            ? "an earlier credential of " + rotation.path() + " may still work"
            : "";
    if (problem.isEmpty())
      return ExitCode.OK;
    console.notice(problem);
    return ExitCode.CHANGES;
  }

  /** Returns the status with the result of a requested test; empty if the command does not wait. */
  public Optional<Rotation> awaitTest(SpikeClient client, String path) throws CommandException {
    if (limit.isZero())
      return Optional.empty();
    long deadline = System.nanoTime() + limit.toNanos();
    for (long poll = 0; System.nanoTime() - deadline < 0; poll++) {
      Optional<Rotation> now = client.rotations().get(path);
      if (now.map(Rotation::verification).map(RotationVerification::login).isPresent())
        return now;
      LockSupport.parkNanos(POLLING.delay(poll).toNanos());
    }
    throw new CommandException(ExitCode.UNAVAILABLE, "No result within " + GoDuration.format(limit)
        + ". Check that a 'spike rotator' of this version runs and may read, write and execute this path: " + GRANT);
  }

  private String timeoutAdvice(Rotation rotation) {
    return "no result within " + GoDuration.format(limit) + ". The request stays open; "
        + (rotation.id().isEmpty()
            ? "check that 'spike rotator' runs and may read, write and execute this path: " + GRANT
            : "see 'spike secret rotation get'");
  }
}
