package io.spike.cli.process;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops a program together with the processes that it has started. */
public final class ProcessTree {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private ProcessTree() {}

  /**
   * Sends SIGTERM to the program, which may stop its workers in its own way, and afterwards to what it has left behind:
   * a shell or {@code npm start} leaves the real server. Whatever remains after {@code timeout} is killed.
   */
  public static void stop(Process program, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Set<ProcessHandle> descendants = program.descendants().collect(Collectors.toCollection(HashSet::new));
    program.destroy();
    if (!program.waitFor(timeout)) {
      program.descendants().forEach(descendants::add);
      program.destroyForcibly().waitFor();
    }
    descendants.forEach(ProcessHandle::destroy);
    while (descendants.stream().anyMatch(ProcessTree::isRunning) && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_INTERVAL);
    }
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /** A zombie counts as alive, but has no command. */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }
}
