package io.spike.cli.process;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Forwards signals to a child process until it is closed, so that this process stays alive to report the exit status. As
 * process 1, it also reaps orphans. Thread-safe.
 */
public final class SignalForwarder implements AutoCloseable {

  public static final List<String> SIGNALS = List.of("HUP", "INT", "QUIT", "TERM", "USR1", "USR2", "WINCH");
  /** A terminal sends these to the child as well. */
  private static final Set<String> FROM_TERMINAL = Set.of("INT", "QUIT", "WINCH");
  private static final int WNOHANG = 1;
  private static final boolean IS_INIT = ProcessHandle.current().pid() == 1;

  private final Consumer<String> listener;
  private final Map<Signal, SignalHandler> previousHandlers = new HashMap<>();
  private final QuitSignal quit;
  private final List<Process> children = new ArrayList<>();
  private final List<String> undelivered = new ArrayList<>();
  private @Nullable Process target;

  /** @param listener is told the name of each signal before it is forwarded */
  public SignalForwarder(Consumer<String> listener) {
    this.listener = listener;
    for (String name : SIGNALS) {
      if (!name.equals("QUIT"))
        handle(name, () -> forward(name));
    }
    quit = new QuitSignal(() -> forward("QUIT"));
    if (IS_INIT)
      handle("CHLD", this::reapOrphans);
  }

  /** Runs a command, forwarding signals to it for its whole lifetime; returns its exit status. */
  public static int run(ProcessBuilder command) throws IOException, InterruptedException {
    try (SignalForwarder signals = new SignalForwarder(_ -> {})) {
      return signals.startTarget(command).waitFor();
    }
  }

  /** The exit status of a process that this signal has ended. */
  public static int exitStatusOf(String name) {
    return 128 + new Signal(name).getNumber();
  }

  private void handle(String name, Runnable handler) {
    Signal signal = new Signal(name);
    previousHandlers.put(signal, Signal.handle(signal, _ -> handler.run()));
  }

  /** Starts a child that gets no signals. Any other way would lose its exit status to {@link #reapOrphans}. */
  public synchronized Process start(ProcessBuilder command) throws IOException {
    Process process = command.start();
    children.removeIf(child -> !child.isAlive());
    children.add(process);
    return process;
  }

  /** Starts the child that gets the signals from now on, and a request to stop that came while there was none. */
  public synchronized Process startTarget(ProcessBuilder command) throws IOException {
    Process process = start(command);
    target = process;
    undelivered.forEach(this::send);
    undelivered.clear();
    return process;
  }

  public synchronized void send(String name) {
    if (target != null && target.isAlive()) {
      var _ = Libc.call("kill", (int) target.pid(), new Signal(name).getNumber());
    }
  }

  private synchronized void forward(String name) {
    listener.accept(name);
    if (target == null || !target.isAlive()) {
      if (Set.of("TERM", "INT", "QUIT").contains(name) && undelivered.isEmpty())
        undelivered.add(name);
    } else if (IS_INIT || !FROM_TERMINAL.contains(name) || !isInForeground()) {
      // A container's runtime signals only process 1, even if there is a terminal.
      send(name);
    }
  }

  private static boolean isInForeground() {
    int group = Libc.call("getpgrp");
    return IntStream.rangeClosed(0, 2).anyMatch(descriptor -> Libc.call("tcgetpgrp", descriptor) == group);
  }

  private synchronized void reapOrphans() {
    Set<Long> own = children.stream().filter(Process::isAlive).map(Process::pid).collect(Collectors.toSet());
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      if (!own.contains(child.pid())) {
        var _ = Libc.call("waitpid", (int) child.pid(), MemorySegment.NULL, WNOHANG);
      }
    }
  }

  @Override
  public void close() {
    quit.close();
    previousHandlers.forEach(Signal::handle);
  }
}
