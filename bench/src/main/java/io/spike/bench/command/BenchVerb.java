package io.spike.bench.command;

import io.spike.cli.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import java.io.PrintWriter;

/** One command of {@code spike bench}. Single-use and not thread-safe. */
public abstract class BenchVerb {

  private PrintWriter out = new PrintWriter(System.out, true);
  private PrintWriter err = new PrintWriter(System.err, true);

  public abstract Command command();

  /** Reads the flags; throws with a message that names the invalid one. */
  public abstract void read(Parsed given) throws CommandException;

  /** Measures and prints the results; returns the exit code. */
  public abstract int call() throws Exception;

  /** Redirects standard output and standard error. */
  public final void writeTo(PrintWriter figures, PrintWriter progress) {
    out = figures;
    err = progress;
  }

  /** Returns the value of a flag that must be a positive number. */
  protected static int positive(Parsed given, String flag) throws CommandException {
    int number = given.number(flag);
    if (number <= 0)
      throw CommandException.usage(flag + " must be positive.");
    return number;
  }

  protected final void say(String text) {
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
