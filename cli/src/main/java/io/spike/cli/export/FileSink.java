package io.spike.cli.export;

import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Appends audit log entries to a file as JSON lines, and rotates it by size; {@code audit.jsonl.1} is the most recent
 * rotated file.
 */
final class FileSink implements Sink {

  private final Path file;
  private final long maxBytes;
  private final int maxRotatedFiles;

  /**
   * Creates {@code file} if needed.
   *
   * @param maxBytes size in bytes that triggers rotation
   * @param maxRotatedFiles number of rotated files to keep
   */
  FileSink(Path file, long maxBytes, int maxRotatedFiles) {
    this.file = file;
    this.maxBytes = maxBytes;
    this.maxRotatedFiles = maxRotatedFiles;
  }

  @Override
  public void send(List<LogEntry> entries) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (LogEntry entry : entries) {
      all.writeBytes(LogCodecs.line(entry));
      all.write('\n');
    }
    long size = Files.exists(file) ? Files.size(file) : 0;
    if (size > 0 && size + all.size() > maxBytes)
      rotate();
    boolean endsMidLine = endsMidLine();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
        StandardOpenOption.APPEND)) {
      if (endsMidLine)
        channel.write(ByteBuffer.wrap(new byte[]{'\n'}));
      ByteBuffer bytes = ByteBuffer.wrap(all.toByteArray());
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
  }

  /** Whether the last line is unterminated, as after a full disk. */
  private boolean endsMidLine() throws IOException {
    if (!Files.exists(file))
      return false;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer last = ByteBuffer.allocate(1);
      return channel.size() > 0 && channel.read(last, channel.size() - 1) == 1 && last.get(0) != '\n';
    }
  }

  private void rotate() throws IOException {
    Files.deleteIfExists(rotatedFile(maxRotatedFiles));
    for (int number = maxRotatedFiles - 1; number >= 1; number--) {
      if (Files.exists(rotatedFile(number)))
        Files.move(rotatedFile(number), rotatedFile(number + 1), StandardCopyOption.REPLACE_EXISTING);
    }
    if (maxRotatedFiles > 0) {
      Files.move(file, rotatedFile(1), StandardCopyOption.REPLACE_EXISTING);
    } else {
      Files.delete(file);
    }
  }

  private Path rotatedFile(int number) {
    return file.resolveSibling(file.getFileName() + "." + number);
  }

  @Override
  public void close() {
    // No file stays open between batches.
  }
}
