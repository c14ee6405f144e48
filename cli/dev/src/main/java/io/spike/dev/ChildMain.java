package io.spike.dev;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.List;
import sun.misc.Signal;

/**
 * Runs the main class of a development cluster's process, and exits as soon as the parent {@code spike dev} closes its
 * standard input or dies. Ctrl-C is left to the parent.
 */
public final class ChildMain {

  /** Exit status after the parent has exited. */
  static final int EXIT_ORPHANED = 70;

  private ChildMain() {}

  /** Runs the main class that the first argument names, with the remaining arguments. */
  public static void main(String[] args) throws Throwable {
    // A terminal sends these to every process, but Keepers must run until their shards are saved.
    for (String name : List.of("INT", "HUP")) {
      Signal.handle(new Signal(name), _ -> {});
    }
    Thread.ofPlatform().daemon().name("parent-watch").start(ChildMain::exitWithParent);
    try {
      Class.forName(args[0]).getMethod("main", String[].class)
          .invoke(null, (Object) Arrays.copyOfRange(args, 1, args.length));
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static void exitWithParent() {
    int status = EXIT_ORPHANED;
    try {
      while (System.in.read() >= 0) {
        // Nothing is ever sent; only EOF matters.
      }
    } catch (IOException e) {
      status = EXIT_ORPHANED + 1;
    }
    // Halting loses no data and frees the ports for the next start.
    Runtime.getRuntime().halt(status);
  }
}
