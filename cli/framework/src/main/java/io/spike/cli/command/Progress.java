package io.spike.cli.command;

import io.spike.cli.line.CommandException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One line on standard error that shows how far a long operation is, and disappears when it ends. A timer redraws it, so that it also
 * moves while a server prepares its response. Prints nothing unless standard error is a terminal. Thread-safe.
 */
public final class Progress implements AutoCloseable {

  private static final Duration REDRAW_INTERVAL = Duration.ofMillis(200);
  private static final double MIB = 1 << 20;

  private final EscapingStream err;
  private final String activity;
  private String unit;
  private long total;
  private final long startNanos = System.nanoTime();
  private final AtomicLong completed = new AtomicLong();
  private boolean visible;

  private Progress(Console console, String activity, String unit, long total) {
    this.err = EscapingStream.wrap(console.err());
    this.activity = activity;
    this.unit = unit;
    this.total = total;
    this.visible = console.terminal();
  }

  /** Shows the elapsed time, and the bytes once {@link #counting} sees some. Keep {@code activity} short: the line must not wrap. */
  public static Progress start(Console console, String activity) {
    return start(console, activity, "", 0);
  }

  /**
   * Counts towards a total.
   *
   * @param unit such as "secrets"; empty for bytes
   * @param total 0 or less if unknown
   */
  public static Progress start(Console console, String activity, String unit, long total) {
    Progress progress = new Progress(console, activity, unit, total);
    if (progress.draw())
      Thread.ofPlatform().daemon().name("progress").start(progress::redrawUntilClosed);
    return progress;
  }

  /** Opens a file, and shows how much of it was read until it is closed. */
  public static InputStream openFile(Path file, Console console, String activity) throws IOException {
    long size = Files.size(file);
    InputStream in = Files.newInputStream(file);
    return start(console, activity, "", size).counting(in);
  }

  /** Shows counts that are kept elsewhere. */
  public synchronized void update(String newUnit, long count, long newTotal) {
    unit = newUnit;
    total = newTotal;
    completed.set(count);
    draw();
  }

  public void advance(long amount) {
    completed.addAndGet(amount);
  }

  /** Prints a command's results. */
  @FunctionalInterface
  interface Output {
    void print() throws CommandException;
  }

  /** Standard output may be the same terminal, and would continue the line. */
  synchronized void hideDuring(Output output) throws CommandException {
    err.clearStatus();
    output.print();
  }

  /** Counts the bytes that are read; closing the stream closes this too. */
  public InputStream counting(InputStream source) {
    return new FilterInputStream(source) {

      @Override
      public int read() throws IOException {
        int b = in.read();
        advance(b < 0 ? 0 : 1);
        return b;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = in.read(bytes, offset, length);
        advance(Math.max(0, count));
        return count;
      }

      @Override
      public void close() throws IOException {
        Progress.this.close();
        in.close();
      }
    };
  }

  public OutputStream counting(OutputStream target) {
    return new FilterOutputStream(target) {

      @Override
      public void write(int b) throws IOException {
        out.write(b);
        advance(1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        advance(length);
      }
    };
  }

  private void redrawUntilClosed() {
    try {
      do {
        Thread.sleep(REDRAW_INTERVAL);
      } while (draw());
    } catch (InterruptedException _) {
      close();
    }
  }

  /** Returns false once the line is no longer shown. */
  synchronized boolean draw() {
    if (visible)
      err.showStatus(
          "spike: " + activity + formatAmount() + " (" + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()
              + " s)");
    return visible;
  }

  private String formatAmount() {
    long count = completed.get();
    String name = unit.isEmpty() ? " MiB" : " " + unit;
    if (total <= 0)
      return count == 0 ? "" : ": " + formatCount(count) + name;
    return ": " + formatCount(count) + " of " + formatCount(total) + name + ", " + Math.min(100, 100 * count / total)
        + "%";
  }

  private String formatCount(long count) {
    return unit.isEmpty() ? String.format(Locale.ROOT, "%.1f", count / MIB) : Long.toString(count);
  }

  /** Erases the line. */
  @Override
  public synchronized void close() {
    if (visible)
      err.clearStatus();
    visible = false;
  }
}
