package io.spike.cli;

import io.spike.api.Printable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Standard output or error of a command. {@code println} prints exactly one line, whatever its argument contains; {@code print} keeps
 * newlines and escapes all other control characters; {@code write} is for data and passes bytes unchanged.
 */
final class EscapingStream extends PrintStream {

  private EscapingStream(PrintStream target) {
    super(target, false, StandardCharsets.UTF_8);
  }

  static PrintStream around(PrintStream target) {
    return target instanceof EscapingStream ? target : new EscapingStream(target);
  }

  @Override
  public void print(@Nullable String text) {
    super.print(Printable.lines(String.valueOf(text)));
  }

  @Override
  public void print(@Nullable Object value) {
    print(String.valueOf(value));
  }

  @Override
  public void println(@Nullable String text) {
    super.print(Printable.line(String.valueOf(text)) + "\n");
  }

  @Override
  public void println(@Nullable Object value) {
    println(String.valueOf(value));
  }
}
