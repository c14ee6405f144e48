package io.spike.bench.command;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.ParsedArguments;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One command of {@code bench.sh}. Single-use and not thread-safe. */
public abstract class BenchSubcommand {

  private PrintWriter out = new PrintWriter(System.out, true);
  private PrintWriter err = new PrintWriter(System.err, true);

  public abstract Command command();

  /** Reads the flags; throws with a message that names the invalid one. */
  public abstract void readFlags(ParsedArguments given) throws CommandException;

  /** Measures and prints the results; returns the exit code. */
  public abstract int call() throws Exception;

  /** Redirects standard output and standard error. */
  public final void redirectOutput(PrintWriter results, PrintWriter progress) {
    out = results;
    err = progress;
  }

  /** Returns the value of a flag that must be a positive number. */
  protected static int requirePositiveFlag(ParsedArguments given, String flag) throws CommandException {
    int number = given.number(flag);
    if (number <= 0)
      throw CommandException.usage(flag + " must be positive.");
    return number;
  }

  /** Returns the file that a flag names for results, if any. Checks it now, because it is written only after the measurement. */
  protected static @Nullable Path outputFile(ParsedArguments given, String flag) throws CommandException {
    Path file = given.file(flag);
    if (file != null && !isWritable(file)) {
      throw CommandException.usage(flag + " " + file + " cannot be written; name a file in a writable directory.");
    }
    return file;
  }

  private static boolean isWritable(Path file) {
    if (Files.exists(file)) {
      return !Files.isDirectory(file) && Files.isWritable(file);
    }
    Path directory = file.toAbsolutePath().resolveSibling("");
    return Files.isDirectory(directory) && Files.isWritable(directory);
  }

  protected final void printProgress(String text) {
    err.println("bench: " + text);
  }

  /** For results. */
  protected final PrintWriter out() {
    return out;
  }

  /** For progress and errors. */
  protected final PrintWriter err() {
    return err;
  }
}
