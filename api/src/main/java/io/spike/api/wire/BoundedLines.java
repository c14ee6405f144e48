package io.spike.api.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bounded buffer of lines for a reader that may stall, such as a pipe. A separate thread writes them, so adding never
 * blocks. Lines that do not fit are dropped and replaced by a line that counts them. Thread-safe.
 */
final class BoundedLines implements AutoCloseable {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  /** The pause after a write, so that a busy server does not wake the writer thread for every line. */
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final int INITIAL_BUFFER_BYTES = 1024;

  private final AuditStream.Sink sink;
  private final int maxBytes;
  private final LongFunction<byte[]> gap;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();
  private final Condition written = lock.newCondition();
  /** This and the following fields are guarded by the lock. */
  private ByteArrayOutputStream waiting = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES);
  /** The number of lines in {@code waiting}, and of lines dropped after them. */
  private long lines;
  private long missing;
  /** Running totals of lines added, finished (written or abandoned), and dropped. */
  private long total;
  private long done;
  private long dropped;
  private boolean closed;

  /** A batch for the writer thread: lines, followed by a gap if {@code missing} is not 0. */
  private record Batch(ByteArrayOutputStream text, long lines, long missing, long upTo) {}

  /**
   * Starts the writer thread.
   *
   * @param name the thread's name
   * @param maxBytes the buffer limit, excluding the batch being written
   * @param gap builds the line that reports a number of dropped lines
   */
  BoundedLines(String name, AuditStream.Sink sink, int maxBytes, LongFunction<byte[]> gap) {
    this.sink = sink;
    this.maxBytes = maxBytes;
    this.gap = gap;
    Thread.ofPlatform().daemon().name(name).start(this::writeAll);
  }

  /** Queues a newline-terminated line, or drops it. Never blocks. */
  void add(byte[] line) {
    lock.lock();
    try {
      total++;
      // After a drop, accept no lines until the gap line is queued.
      if (missing > 0 || waiting.size() + line.length > maxBytes) {
        missing++;
        dropped++;
      } else {
        waiting.writeBytes(line);
        lines++;
      }
      added.signal();
    } finally {
      lock.unlock();
    }
  }

  /** The total number of dropped lines. */
  long dropped() {
    lock.lock();
    try {
      return dropped;
    } finally {
      lock.unlock();
    }
  }

  /** Waits up to {@code limit} for all earlier lines to be written or abandoned; returns whether they were. */
  boolean await(Duration limit) {
    long left = limit.toNanos();
    lock.lock();
    try {
      long upTo = total;
      while (done < upTo && left > 0) {
        left = written.awaitNanos(left);
      }
      return done >= upTo;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }

  private void writeAll() {
    long lost = 0;
    for (Batch batch = next(); batch != null; batch = next()) {
      ByteArrayOutputStream text = batch.text;
      if (lost > 0) {
        // The failed write may have ended mid-line.
        text = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES + text.size());
        text.write('\n');
        text.writeBytes(gap.apply(lost));
        text.writeBytes(batch.text.toByteArray());
      }
      if (batch.missing > 0) {
        text.writeBytes(gap.apply(batch.missing));
      }
      boolean taken = write(text.toByteArray());
      lost = taken ? 0 : lost + batch.lines + batch.missing;
      finished(batch, taken);
      // Under a flood, pausing could overflow the buffer.
      if (text.size() < maxBytes / 16) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private boolean write(byte[] text) {
    try {
      sink.write(text);
      return true;
    } catch (IOException | RuntimeException _) {
      // The failure can only be reported through the gap line and the counter.
      return false;
    }
  }

  /** Null once closed and drained. */
  private @Nullable Batch next() {
    lock.lock();
    try {
      while (lines == 0 && missing == 0) {
        if (closed) {
          return null;
        }
        added.awaitUninterruptibly();
      }
      Batch batch = new Batch(waiting, lines, missing, total);
      waiting = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES);
      lines = 0;
      missing = 0;
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private void finished(Batch batch, boolean taken) {
    lock.lock();
    try {
      done = batch.upTo;
      dropped += taken ? 0 : batch.lines;
      written.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits briefly for pending lines; lines added afterwards may be lost. */
  @Override
  public void close() {
    await(CLOSE_LIMIT);
    lock.lock();
    try {
      closed = true;
      added.signal();
    } finally {
      lock.unlock();
    }
  }
}
