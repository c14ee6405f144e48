package io.spike.cli.run;

import io.spike.api.Backoff;
import io.spike.api.text.GoDuration;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.process.ProcessTree;
import io.spike.cli.process.ProgramErrors;
import io.spike.cli.process.SignalForwarder;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the program as a child process, if there is one, and tells it about new deliveries until it exits. */
final class Supervisor {

  /** Changes that follow each other more closely cause one reaction. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofSeconds(5);
  /** From SIGTERM to SIGKILL. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(5);
  private static final Backoff RELOAD_BACKOFF = Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private sealed interface Event {}

  private record Delivered(Delivery delivery) implements Event {}

  private record Exited(Process process) implements Event {}

  private record Signalled(String name) implements Event {}

  private record Failed(Throwable cause) implements Event {}

  /** Gives the process that a delivery needs. */
  @FunctionalInterface
  interface Launcher {
    ProcessBuilder build(List<String> command, Map<String, String> variables);
  }

  private final List<String> command;
  private final Reaction reaction;
  private final Launcher launcher;
  private final Console console;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private @Nullable Process program;
  private @Nullable Process reload;
  private Delivery latest;
  /** What the program was last told. */
  private Delivery announced;
  private @Nullable Long firstChangeAt;
  /** When to react, by {@link System#nanoTime}; null if there is nothing to do. */
  private @Nullable Long dueAt;
  private @Nullable Long signalledAt;
  private boolean needsReload;
  private int reloadFailures;
  private volatile boolean isTerminating;
  private volatile @Nullable Long interruptedAt;

  /** @param command empty for none */
  Supervisor(List<String> command, Reaction reaction, Launcher launcher, Delivery first, Console console) {
    this.command = command;
    this.reaction = reaction;
    this.launcher = launcher;
    this.console = console;
    this.latest = first;
    this.announced = first;
  }

  /** Returns the program's exit status; without one, 0 after a signal to stop. */
  int run(@Nullable Follower follower) throws CommandException, InterruptedException {
    Thread following = Thread.ofVirtual().name("follow").unstarted(() -> follow(follower));
    try (SignalForwarder signals = new SignalForwarder(this::onSignal)) {
      if (command.isEmpty()) {
        // The files may have changed while this command did not run, or just before it was killed.
        needsReload = true;
        dueAt = System.nanoTime();
      } else {
        startProgram(signals);
      }
      following.start();
      return handleEvents(signals);
    } finally {
      following.interrupt();
      if (program != null && program.isAlive())
        ProcessTree.stop(program, STOP_TIMEOUT);
    }
  }

  private void follow(@Nullable Follower follower) {
    try {
      if (follower != null)
        follower.follow(announced.snapshot(), delivery -> events.add(new Delivered(delivery)));
    } catch (InterruptedException _) {
      // The command is ending.
    } catch (RuntimeException | Error e) {
      // A service manager can restart a command that fails, but not one that has silently stopped watching.
      events.add(new Failed(e));
    }
  }

  /** Runs on the signal's own thread, so that a restart in progress sees it. */
  private void onSignal(String name) {
    if (name.equals("TERM"))
      isTerminating = true;
    else if (name.equals("INT") || name.equals("QUIT"))
      interruptedAt = System.nanoTime();
    events.add(new Signalled(name));
  }

  private int handleEvents(SignalForwarder signals) throws CommandException, InterruptedException {
    while (true) {
      switch (dueAt == null ? events.take() : events.poll(dueAt - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        case null -> react(signals);
        case Delivered(Delivery delivery) -> schedule(delivery);
        case Exited(Process process) when process.equals(program) -> {
          if (!wasKilledByOwnSignal(process))
            return process.exitValue();
          console.notice(command.getFirst() + " did not handle SIG" + reaction.signal() + "; starting it again");
          startProgram(signals);
        }
        case Exited(Process process) when process.equals(reload) -> onReloadEnd(process.exitValue());
        case Signalled(String name) when command.isEmpty() && Set.of("TERM", "INT", "QUIT", "HUP").contains(name) -> {
          return ExitCode.OK;
        }
        case Failed(Throwable cause) -> throw new IllegalStateException("watching the secrets failed", cause);
        case Exited _,Signalled _ -> {
        }
      }
    }
  }

  /** A program that is still starting has not installed its handler yet. */
  private boolean wasKilledByOwnSignal(Process process) {
    return reaction.signal() != null && signalledAt != null && System.nanoTime() - signalledAt < MAX_DELAY.toNanos()
        && !isTerminating && process.exitValue() == SignalForwarder.exitStatusOf(reaction.signal());
  }

  private void schedule(Delivery delivery) {
    boolean isNew = !delivery.variables().equals(latest.variables()) || needsReload(latest, delivery);
    latest = delivery;
    if (!isNew)
      return;
    long now = System.nanoTime();
    if (firstChangeAt == null)
      firstChangeAt = now;
    dueAt = now + Math.min(QUIET_PERIOD.toNanos(), firstChangeAt + MAX_DELAY.toNanos() - now);
    // The program may have read a file that a later change restores.
    needsReload = true;
  }

  /** A reload command without files and without a program fetches the values itself. */
  private boolean needsReload(Delivery before, Delivery after) {
    return command.isEmpty() && after.files().isEmpty()
        ? !before.snapshot().values().equals(after.snapshot().values())
        : !before.files().equals(after.files());
  }

  private void react(SignalForwarder signals) throws CommandException, InterruptedException {
    dueAt = null;
    firstChangeAt = null;
    if (isTerminating || !needsReload)
      return;
    boolean hasNewVariables = !latest.variables().equals(announced.variables());
    if (program != null && (hasNewVariables || (reaction.signal() == null && reaction.reloadCommand() == null))) {
      restart(program, signals, hasNewVariables);
    } else if (program != null && reaction.signal() != null) {
      console.notice("the files have changed; sending SIG" + reaction.signal() + " to " + command.getFirst());
      needsReload = false;
      signalledAt = System.nanoTime();
      signals.send(reaction.signal());
    } else if (reaction.reloadCommand() != null && reload == null) {
      // The end of a running one schedules the next.
      needsReload = false;
      startReload(reaction.reloadCommand(), signals);
    }
  }

  private void restart(Process running, SignalForwarder signals, boolean hasNewVariables)
      throws CommandException, InterruptedException {
    // Some programs stop after SIGINT or SIGQUIT, and need time for it. Others continue.
    Long interrupted = interruptedAt;
    if (interrupted != null && System.nanoTime() - interrupted < STOP_TIMEOUT.toNanos()) {
      console.notice(command.getFirst() + " was interrupted and may be stopping, so its restart waits for up to "
          + GoDuration.format(STOP_TIMEOUT));
      dueAt = interrupted + STOP_TIMEOUT.toNanos();
      return;
    }
    console
        .notice("the " + (hasNewVariables ? "variables" : "files") + " have changed; restarting " + command.getFirst());
    ProcessTree.stop(running, STOP_TIMEOUT);
    if (isTerminating || !Objects.equals(interrupted, interruptedAt))
      return;
    // The files already have the values that arrived meanwhile.
    for (Iterator<Event> waiting = events.iterator(); waiting.hasNext();) {
      if (waiting.next() instanceof Delivered(Delivery delivery)) {
        latest = delivery;
        waiting.remove();
      }
    }
    startProgram(signals);
  }

  private void startProgram(SignalForwarder signals) throws CommandException {
    try {
      program = observe(signals.startTarget(launcher.build(command, latest.variables())));
      announced = latest;
      needsReload = false;
      signalledAt = null;
    } catch (IOException e) {
      throw ProgramErrors.of(command.getFirst(), e);
    }
  }

  private void startReload(String text, SignalForwarder signals) {
    console.notice("running the reload command");
    try {
      // The program owns the standard input.
      Process process = observe(signals.start(launcher.build(List.of("/bin/sh", "-c", text), Map.of())
          .redirectInput(new File("/dev/null"))));
      reload = process;
      Thread.ofVirtual().name("reload-timeout").start(() -> stopAfterTimeout(process));
    } catch (IOException e) {
      onReloadEnd(ProgramErrors.of("/bin/sh", e).exitCode());
    }
  }

  /** A command that hangs would hold back all later ones. */
  private void stopAfterTimeout(Process process) {
    try {
      if (process.waitFor(RELOAD_TIMEOUT))
        return;
      console.notice("stopping the reload command after " + GoDuration.format(RELOAD_TIMEOUT));
      ProcessTree.stop(process, STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void onReloadEnd(int status) {
    reload = null;
    Duration delay = Duration.ZERO;
    if (status == 0) {
      reloadFailures = 0;
    } else {
      delay = RELOAD_BACKOFF.delay(reloadFailures++);
      needsReload = true;
      console.notice("the reload command exited with " + status + "; it runs again in " + GoDuration.format(delay));
    }
    if (needsReload && dueAt == null)
      dueAt = System.nanoTime() + delay.toNanos();
  }

  private Process observe(Process process) {
    var _ = process.onExit().thenRun(() -> events.add(new Exited(process)));
    return process;
  }
}
