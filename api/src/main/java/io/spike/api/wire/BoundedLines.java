package io.spike.api.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lines on their way to somebody who may stop reading, as the other end of a pipe can: a thread of their own writes them, so
 * that who adds one never waits. What there is no room for is dropped, and a line in its place says how many were. Thread-safe.
 */
final class BoundedLines implements AutoCloseable {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final int FEW_BYTES = 1024;

  private final AuditStream.Sink sink;
  private final int maxBytes;
  private final LongFunction<byte[]> gap;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();
  private final Condition written = lock.newCondition();
  /** All that follow are guarded by the lock. */
  private ByteArrayOutputStream waiting = new ByteArrayOutputStream(FEW_BYTES);
  /** How many lines are in {@code waiting}, and how many behind them found no room. */
  private long lines;
  private long missing;
  /** How many were added, written or given up, and dropped, since the beginning. */
  private long total;
  private long done;
  private long dropped;
  private boolean closed;

  /** Taken by the thread that writes: lines, and then a gap where {@code missing} is not 0. */
  private record Batch(ByteArrayOutputStream text, long lines, long missing, long upTo) {}

  /**
   * Starts the thread.
   *
   * @param name of the thread
   * @param maxBytes that wait while others are written
   * @param gap the line that stands for so many that are missing
   */
  BoundedLines(String name, AuditStream.Sink sink, int maxBytes, LongFunction<byte[]> gap) {
    this.sink = sink;
    this.maxBytes = maxBytes;
    this.gap = gap;
    Thread.ofPlatform().daemon().name(name).start(this::writeAll);
  }

  /** Has a line written, its end included, or drops it; returns at once. */
  void add(byte[] line) {
    lock.lock();
    try {
      total++;
      // Behind a dropped line none is taken until the gap has its place.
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

  /** How many lines nobody will read, since the beginning. */
  long dropped() {
    lock.lock();
    try {
      return dropped;
    } finally {
      lock.unlock();
    }
  }

  /** Whether all that was added before this call was written, or given up, within {@code limit}. */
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
        // What failed may have ended within a line.
        text = new ByteArrayOutputStream(FEW_BYTES + text.size());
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
    }
  }

  private boolean write(byte[] text) {
    try {
      sink.write(text);
      return true;
    } catch (IOException | RuntimeException _) {
      // There is nobody to tell but who reads on, and the count.
      return false;
    }
  }

  /** Null once it is closed and nothing waits. */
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
      waiting = new ByteArrayOutputStream(FEW_BYTES);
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

  /** Waits a moment for what is still to be written; what is added from then on may be lost. */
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
