package io.spike.cli.process;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Forwards termination to a child process as SIGTERM, and stays alive to report its exit code. The terminal sends
 * Ctrl-C to both, so it is left to the child.
 */
public final class SignalForwarder {

  private SignalForwarder() {}

  /** Runs a command, forwarding signals to it for its whole lifetime; returns its exit status. */
  public static int run(ProcessBuilder command) throws IOException, InterruptedException {
    CompletableFuture<Process> started = new CompletableFuture<>();
    Map<Signal, SignalHandler> previousHandlers = new HashMap<>();
    for (String name : List.of("TERM", "HUP")) {
      Signal signal = new Signal(name);
      previousHandlers.put(signal, Signal.handle(signal, _ -> started.thenAccept(Process::destroy)));
    }
    Signal interrupt = new Signal("INT");
    previousHandlers.put(interrupt, Signal.handle(interrupt, _ -> {}));
    try {
      Process process = command.start();
      started.complete(process);
      return process.waitFor();
    } finally {
      previousHandlers.forEach(Signal::handle);
    }
  }
}
