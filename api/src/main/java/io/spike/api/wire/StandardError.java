package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;

/**
 * Standard error for a server that must keep running if it is not read. While there is a reader, a write returns only
 * once its line is out, because the process may exit right afterwards. After one write has waited a second, writes stop
 * waiting until reading resumes; some lines are buffered and the rest are counted in a gap line. Thread-safe.
 */
public final class StandardError extends OutputStream {

  private static final int MAX_WAITING_BYTES = 1 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final BoundedLines lines;
  private volatile boolean stalled;

  StandardError(AuditStream.Sink sink, int maxWaitingBytes) {
    this.lines = new BoundedLines("standard-error", written -> {
      sink.write(written);
      stalled = false;
    }, maxWaitingBytes, StandardError::gapLine);
  }

  /** Installs this as {@link System#err}. */
  public static void install() {
    OutputStream out = new StandardError(new FileOutputStream(FileDescriptor.err)::write, MAX_WAITING_BYTES);
    System.setErr(new PrintStream(out, true, System.err.charset()));
  }

  private static byte[] gapLine(long droppedCount) {
    return ("(" + droppedCount + " log messages were dropped because standard error was not being read)\n")
        .getBytes(UTF_8);
  }

  @Override
  public void write(int b) {
    lines.add(new byte[]{(byte) b});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    lines.add(Arrays.copyOfRange(bytes, offset, offset + length));
  }

  @Override
  public void flush() {
    if (!stalled && !lines.await(TIMEOUT)) {
      stalled = true;
    }
  }
}
