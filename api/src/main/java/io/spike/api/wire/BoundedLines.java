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
  private final LongFunction<byte[]> gapLine;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();
  private final Condition written = lock.newCondition();
  /** This and the following fields are guarded by the lock. */
  private ByteArrayOutputStream buffer = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES);
  /** The number of lines in {@code buffer}, and of lines dropped after them. */
  private long lineCount;
  private long droppedAfterBuffer;
  /** Running totals of lines added, finished (written or abandoned), and dropped. */
  private long addedCount;
  private long finishedCount;
  private long dropped;
  private boolean closed;

  /**
   * A batch for the writer thread: lines, followed by a gap if {@code droppedAfterBuffer} is not 0.
   *
   * @param upTo the value of {@code addedCount} when the batch was taken
   */
  private record Batch(ByteArrayOutputStream text, long lineCount, long droppedAfterBuffer, long upTo) {}

  /**
   * Starts the writer thread.
   *
   * @param name the thread's name
   * @param maxBytes the buffer limit, excluding the batch being written
   * @param gapLine builds the line that reports a number of dropped lines
   */
  BoundedLines(String name, AuditStream.Sink sink, int maxBytes, LongFunction<byte[]> gapLine) {
    this.sink = sink;
    this.maxBytes = maxBytes;
    this.gapLine = gapLine;
    Thread.ofPlatform().daemon().name(name).start(this::writeAll);
  }

  /** Queues a newline-terminated line, or drops it. Never blocks. */
  void add(byte[] line) {
    lock.lock();
    try {
      addedCount++;
      // After a drop, accept no lines until the gap line is queued.
      if (droppedAfterBuffer > 0 || buffer.size() + line.length > maxBytes) {
        droppedAfterBuffer++;
        dropped++;
      } else {
        buffer.writeBytes(line);
        lineCount++;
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
      long upTo = addedCount;
      while (finishedCount < upTo && left > 0) {
        left = written.awaitNanos(left);
      }
      return finishedCount >= upTo;
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }

  private void writeAll() {
    long unreportedDrops = 0;
    for (Batch batch = nextBatch(); batch != null; batch = nextBatch()) {
      ByteArrayOutputStream text = batch.text;
      if (unreportedDrops > 0) {
        // The failed write may have ended mid-line.
        text = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES + text.size());
        text.write('\n');
        text.writeBytes(gapLine.apply(unreportedDrops));
        text.writeBytes(batch.text.toByteArray());
      }
      if (batch.droppedAfterBuffer > 0) {
        text.writeBytes(gapLine.apply(batch.droppedAfterBuffer));
      }
      boolean succeeded = write(text.toByteArray());
      unreportedDrops = succeeded ? 0 : unreportedDrops + batch.lineCount + batch.droppedAfterBuffer;
      recordFinished(batch, succeeded);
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
    } catch (IOException | RuntimeException ignored) {
      // The failure can only be reported through the gap line and the counter.
      return false;
    }
  }

  /** Null once closed and drained. */
  private @Nullable Batch nextBatch() {
    lock.lock();
    try {
      while (lineCount == 0 && droppedAfterBuffer == 0) {
        if (closed) {
          return null;
        }
        added.awaitUninterruptibly();
      }
      Batch batch = new Batch(buffer, lineCount, droppedAfterBuffer, addedCount);
      buffer = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES);
      lineCount = 0;
      droppedAfterBuffer = 0;
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private void recordFinished(Batch batch, boolean succeeded) {
    lock.lock();
    try {
      finishedCount = batch.upTo;
      dropped += succeeded ? 0 : batch.lineCount;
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
