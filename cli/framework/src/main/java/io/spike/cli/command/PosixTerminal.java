package io.spike.cli.command;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;

/** Detects terminals with POSIX {@code isatty}. The JDK cannot check a single stream. */
final class PosixTerminal {

  private PosixTerminal() {}

  static boolean isTerminal(int descriptor) {
    try {
      Linker linker = Linker.nativeLinker();
      return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow("isatty"),
          FunctionDescriptor.of(JAVA_INT, JAVA_INT)).invokeExact(descriptor) == 1;
    } catch (Throwable _) {
      // Without a native linker, all that is known is whether standard input and output are both terminals.
      java.io.Console console = System.console();
      return console != null && console.isTerminal();
    }
  }
}
