package io.spike.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Measures the disk alone: one thread repeatedly appends 1 KiB and syncs it. This is the upper bound for a log without
 * group commit.
 */
final class DiskProbe {

  private static final int RECORD_BYTES = 1024;

  private DiskProbe() {}

  /** Measures the file system of {@code directory} for the given time, in a file that is removed afterwards. */
  static Round run(Path directory, Duration measured) throws BenchException, InterruptedException {
    try {
      Path file = Files.createTempFile(directory, "fsync-", ".probe");
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        ByteBuffer content = ByteBuffer.allocate(RECORD_BYTES);
        return LoadGenerator.runClosedLoop(1, Duration.ZERO, measured, () -> append(channel, content.clear()));
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new BenchException("the disk at " + directory + " cannot be measured: " + e.getMessage(), e);
    }
  }

  private static void append(FileChannel channel, ByteBuffer content) throws IOException {
    while (content.hasRemaining()) {
      channel.write(content);
    }
    channel.force(false);
  }
}
