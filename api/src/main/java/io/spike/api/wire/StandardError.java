package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Standard error for a server that must keep running if it is read slowly or not at all. Writes never wait, because
 * threads log while they hold Raft's locks. Some lines are buffered, and the rest are counted in a gap line. Call
 * {@link ProcessOutput#drain} before a halt, and at the end of a shutdown hook that logs. Thread-safe.
 */
public final class StandardError extends OutputStream {

  private static final int MAX_WAITING_BYTES = 1 << 20;

  private static volatile @Nullable StandardError installed;

  private final BoundedLines lines;

  StandardError(AuditStream.Sink sink, int maxWaitingBytes) {
    this.lines = new BoundedLines("standard-error", sink, maxWaitingBytes, StandardError::gapLine);
  }

  /** Installs this as {@link System#err}. */
  public static void install() {
    StandardError out = new StandardError(new FileOutputStream(FileDescriptor.err)::write, MAX_WAITING_BYTES);
    installed = out;
    ProcessOutput.register(out.lines);
    Runtime.getRuntime().addShutdownHook(new Thread(ProcessOutput::drain, "drain-output"));
    System.setErr(new PrintStream(out, true, System.err.charset()));
  }

  /** The total number of messages that this process has dropped. */
  public static long dropped() {
    StandardError current = installed;
    return current == null ? 0 : current.lines.dropped();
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

  boolean await(Duration limit) {
    return lines.await(limit);
  }
}
