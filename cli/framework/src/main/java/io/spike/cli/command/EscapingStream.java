package io.spike.cli.command;

import io.spike.api.text.Printable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Standard output or error of a command. {@code println} prints exactly one line, whatever its argument contains; {@code print} keeps
 * newlines and escapes all other control characters; {@code write} is for data and passes bytes unchanged.
 */
final class EscapingStream extends PrintStream {

  /** Width of the status line on the screen; 0 for none. */
  private int statusWidth;

  private EscapingStream(PrintStream target) {
    super(target, false, StandardCharsets.UTF_8);
  }

  static EscapingStream wrap(PrintStream target) {
    return target instanceof EscapingStream escaping ? escaping : new EscapingStream(target);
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

  /** Shows a line that the next status, or any other output, replaces. For terminals only. */
  synchronized void showStatus(String text) {
    String line = Printable.line(text);
    writeRaw("\r" + line + " ".repeat(Math.max(0, statusWidth - line.length())));
    statusWidth = line.length();
  }

  /** Erases the status line, with spaces: not every terminal knows escape sequences. */
  synchronized void clearStatus() {
    if (statusWidth > 0)
      writeRaw("\r" + " ".repeat(statusWidth) + "\r");
    statusWidth = 0;
  }

  private void writeRaw(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    super.write(bytes, 0, bytes.length);
    flush();
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    clearStatus();
    super.write(bytes, offset, length);
  }
}
