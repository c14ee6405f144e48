package io.spike.cli.run;

import io.spike.api.Backoff;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The loop of {@code --watch}: waits for a change, reads the secrets, and writes the files. After a failure it changes
 * nothing and tries again. It also reads every five minutes, so that the audit log shows who still uses a secret.
 */
final class Follower {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(50), Duration.ofSeconds(15)).withJitter(0.75, 1);
  /** A wait that has lasted this long was no sign of trouble, even if nothing has changed. */
  private static final Duration HEALTHY_WAIT = Duration.ofSeconds(30);
  /** A watch fails once whenever its node stops. */
  private static final int WATCH_FAILURES_BEFORE_NOTICE = 3;
  /** Gives a delay of 0.8 seconds. */
  private static final int MAX_IDLE_ROUNDS_WHILE_WATCHING = 5;
  private static final int NO_PROBLEM = ExitCode.OK;

  private final Loader loader;
  private final boolean reconnectsAfterDenial;
  private final DeliveredFiles files;
  private final Console console;
  private final ChangeWaiter waiter = new ChangeWaiter();
  /** Rounds in a row that brought no change. */
  private int idleRounds;
  private int watchFailures;
  /** The exit code of the problem that was reported last. The messages of one problem differ in their request IDs. */
  private int reportedProblem = NO_PROBLEM;

  /** @param reconnectsAfterDenial false if the client renews its own login, whose secret ID may be used up */
  Follower(Loader loader, boolean reconnectsAfterDenial, DeliveredFiles files, Console console) {
    this.loader = loader;
    this.reconnectsAfterDenial = reconnectsAfterDenial;
    this.files = files;
    this.console = console;
  }

  /** Passes each delivery to {@code listener} once its files are written. Ends only by an exception. */
  void follow(Snapshot first, Consumer<Delivery> listener) throws InterruptedException {
    Snapshot last = first;
    boolean canWatch = !first.positions().isEmpty();
    if (!canWatch)
      reportedProblem = ExitCode.UNAVAILABLE;
    while (true) {
      long start = System.nanoTime();
      if (canWatch)
        awaitChange(last);
      if (idleRounds++ > 0)
        Thread.sleep(BACKOFF.delay(idleRounds - 2).minusNanos(System.nanoTime() - start));
      canWatch = false;
      try {
        Snapshot next = loader.read();
        if (!next.values().equals(last.values()))
          idleRounds = 0;
        last = next;
        // Only another change can repair values that do not render.
        canWatch = true;
        Delivery delivery = loader.render(next);
        canWatch = false;
        files.write(delivery);
        canWatch = true;
        listener.accept(delivery);
        reportRecovery();
      } catch (LoadException e) {
        onFailure(e);
      } catch (CommandException e) {
        report(e);
      }
    }
  }

  private void awaitChange(Snapshot snapshot) throws InterruptedException {
    long start = System.nanoTime();
    try {
      waiter.await(loader.client(), snapshot);
      watchFailures = 0;
    } catch (SpikeException | CommandException e) {
      if (++watchFailures == WATCH_FAILURES_BEFORE_NOTICE)
        console.notice("cannot watch the secrets, so they are polled: " + e.getMessage());
    }
    if (System.nanoTime() - start >= HEALTHY_WAIT.toNanos()) {
      idleRounds = 0;
      watchFailures = 0;
    } else if (watchFailures == 0) {
      // Writes to keys that are not selected must not delay a real change for long.
      idleRounds = Math.min(idleRounds, MAX_IDLE_ROUNDS_WHILE_WATCHING);
    }
  }

  private void onFailure(LoadException e) throws InterruptedException {
    if (Thread.interrupted())
      throw new InterruptedException();
    report(e.error());
    if (reconnectsAfterDenial && e.kind() == LoadException.Kind.DENIAL)
      loader.forgetToken();
  }

  private void report(CommandException problem) {
    // A mistake in the values is reported for each change, which may be a failed attempt to repair it.
    if (problem.exitCode() != reportedProblem || idleRounds == 0)
      console.notice("keeping the last values: " + problem.getMessage());
    reportedProblem = problem.exitCode();
  }

  private void reportRecovery() {
    if (reportedProblem == NO_PROBLEM)
      return;
    console.notice("the secrets are current again");
    reportedProblem = NO_PROBLEM;
    idleRounds = 0;
  }
}
