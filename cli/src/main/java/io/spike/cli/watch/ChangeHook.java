package io.spike.cli.watch;

import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.Context;
import io.spike.cli.process.CallersEnvironment;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs the shell command of {@code spike watch --exec} after changes, one run at a time; changes during a run trigger
 * one more. Its output goes to standard error, because changes are printed on standard output.
 */
final class ChangeHook implements AutoCloseable {

  private final String command;
  private final @Nullable Context context;
  private final Console console;
  private final Semaphore pendingTriggers = new Semaphore(0);
  private final Thread thread;

  /** @param context from {@code --context}; null if not given */
  ChangeHook(String command, @Nullable Context context, Console console) {
    this.context = context;
    this.command = command;
    this.console = console;
    this.thread = Thread.ofVirtual().name("exec").start(this::runOnTriggers);
  }

  void trigger() {
    pendingTriggers.release();
  }

  private void runOnTriggers() {
    try {
      while (true) {
        pendingTriggers.acquire();
        pendingTriggers.drainPermits();
        run();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() throws InterruptedException {
    ProcessBuilder program = new ProcessBuilder("/bin/sh", "-c", "exec 1>&2\n" + command).inheritIO();
    CallersEnvironment.restore(program.environment());
    // The command usually reads the changed secret, so it uses the same cluster and credential.
    if (context != null)
      ActiveContext.selectInEnvironment(context, program.environment());
    try {
      int exit = program.start().waitFor();
      if (exit != 0)
        console.notice("'" + command + "' exited with status " + exit);
    } catch (IOException e) {
      console.notice("cannot start '" + command + "': " + e.getMessage());
    }
  }

  /** Does not stop a running command. */
  @Override
  public void close() {
    thread.interrupt();
  }
}
