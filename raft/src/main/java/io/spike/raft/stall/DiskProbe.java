package io.spike.raft.stall;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes one byte to the disk, so that an idle node also finds out whether its disk works. One thread writes and
 * closes; any thread may read the progress.
 */
final class DiskProbe implements AutoCloseable {

  static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

  private final Path file;
  private final AtomicLong completedWrites = new AtomicLong();
  private volatile boolean writing;
  private volatile long lastSuccessNanos = System.nanoTime();
  private @Nullable FileChannel channel;

  DiskProbe(Path file) {
    this.file = file;
  }

  /** Blocks for as long as the disk does. */
  void write() {
    writing = true;
    try {
      if (channel == null) {
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
      }
      channel.write(ByteBuffer.wrap(new byte[]{completedWrites.byteValue()}), 0);
      channel.force(false);
      lastSuccessNanos = System.nanoTime();
    } catch (IOException e) {
      // A disk that fails does not hang. The Raft log and the store handle their own errors.
      LOG.debug("cannot write {}: {}", file, e.getMessage());
    } finally {
      writing = false;
      completedWrites.incrementAndGet();
    }
  }

  /** The number of the write in progress, or {@link ProgressWatch#IDLE}. */
  long pendingWrite() {
    return writing ? completedWrites.get() : ProgressWatch.IDLE;
  }

  /** For how long the next successful write has been due; negative if it is not due yet. */
  Duration overdue() {
    return Duration.ofNanos(System.nanoTime() - lastSuccessNanos).minus(INTERVAL);
  }

  @Override
  public void close() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      LOG.debug("cannot close {}: {}", file, e.getMessage());
    }
  }
}
