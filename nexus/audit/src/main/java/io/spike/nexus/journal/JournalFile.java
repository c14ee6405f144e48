package io.spike.nexus.journal;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One file of the {@link Journal}, the local buffer of audit records that are not yet in the replicated log. It is a
 * sequence of records, {@code u32 length ‖ u32 CRC-32C ‖ u32 tenant ‖ u64 run ID ‖ u64 number ‖ encrypted record},
 * where the length and checksum cover the fields after them. Appending requires the journal's lock; everything else is
 * thread-safe.
 */
final class JournalFile {

  static final String TEMPORARY_NAME = "counts.tmp";
  private static final int FRAME_HEADER_BYTES = 4 + 4;
  private static final int RECORD_HEADER_BYTES = 4 + 8 + 8;

  private volatile int unreadableBytes;
  private final Path path;
  private final Instant pendingSince;
  /**
   * Null for a file from an earlier start, and once ended. Not a channel, which an interrupt would close for all
   * threads.
   */
  private @Nullable RandomAccessFile out;
  private volatile long bytes;
  private volatile boolean unsynced;
  private boolean directorySynced;
  /** Whether there may be a partial write after {@link #bytes}. */
  private volatile boolean hasTornWrite;

  private JournalFile(Path path, Instant pendingSince, @Nullable RandomAccessFile out, long bytes) {
    this.path = path;
    this.pendingSince = pendingSince;
    this.out = out;
    this.bytes = bytes;
    this.directorySynced = out == null;
  }

  static JournalFile create(Path path, Instant now) throws IOException {
    return new JournalFile(path, now, new RandomAccessFile(path.toFile(), "rw"), 0);
  }

  /** Creates a file that a crash leaves with all these records, or not at all. */
  static JournalFile createWhole(Path path, Instant now, List<PendingRecord> records) throws IOException {
    Path temporary = path.resolveSibling(TEMPORARY_NAME);
    RandomAccessFile out = new RandomAccessFile(temporary.toFile(), "rw");
    try {
      out.setLength(0);
      JournalFile file = new JournalFile(path, now, out, 0);
      file.append(records);
      // After a power failure, a file that ends early could otherwise pass for whole.
      out.getFD().sync();
      Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
      return file;
    } catch (IOException e) {
      out.close();
      Files.deleteIfExists(temporary);
      throw e;
    }
  }

  /** Opens a file left by an earlier start. */
  static JournalFile openExisting(Path path) throws IOException {
    return new JournalFile(path, Files.getLastModifiedTime(path).toInstant(), null, Files.size(path));
  }

  /** When the file was created; for a file from an earlier process start, when it was last written. */
  Instant pendingSince() {
    return pendingSince;
  }

  long number() {
    return Long.parseLong(nameFields()[0]);
  }

  /** The number of the last of the {@link RepeatFiles} whose counts it has; -1 if it has none. */
  long lastReplaced() {
    String[] fields = nameFields();
    return fields.length == 3 ? Long.parseLong(fields[1]) : -1;
  }

  private String[] nameFields() {
    return String.valueOf(path.getFileName()).split("\\.", -1);
  }

  long bytes() {
    return bytes;
  }

  static int size(PendingRecord record) {
    return FRAME_HEADER_BYTES + RECORD_HEADER_BYTES + record.encrypted().length;
  }

  /** Writes records to the operating system: all of them, or none if this throws. */
  void append(List<PendingRecord> records) throws IOException {
    byte[] frame = encodeFrames(records);
    RandomAccessFile file = Objects.requireNonNull(out, "cannot append to a closed journal file");
    truncateTornWrite(file);
    hasTornWrite = true;
    file.write(frame);
    hasTornWrite = false;
    bytes += frame.length;
    unsynced = true;
  }

  /**
   * Truncates a failed write so that it does not end up between valid records. Some file systems need free space even
   * for this, so it is retried until it succeeds.
   */
  private void truncateTornWrite(RandomAccessFile file) throws IOException {
    if (hasTornWrite) {
      file.setLength(bytes);
      file.seek(bytes);
      hasTornWrite = false;
    }
  }

  /** Atomically replaces the content with these records. The file must have ended. */
  void rewrite(List<PendingRecord> records) throws IOException {
    byte[] kept = encodeFrames(records);
    FileTrees.write(path, kept);
    bytes = kept.length;
  }

  private static byte[] encodeFrames(List<PendingRecord> records) {
    ByteBuffer out = ByteBuffer.allocate(records.stream().mapToInt(JournalFile::size).sum());
    for (PendingRecord record : records) {
      int at = out.position();
      int length = size(record) - FRAME_HEADER_BYTES;
      out.putInt(length).putInt(0).putInt(record.tenant()).putLong(record.runId()).putLong(record.number())
          .put(record.encrypted());
      out.putInt(at + 4, checksum(out.array(), at + FRAME_HEADER_BYTES, length));
    }
    return out.array();
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, offset, length);
    return (int) checksum.getValue();
  }

  /** Flushes everything appended before this call to disk. */
  synchronized void sync() throws IOException {
    RandomAccessFile file = out;
    if (file == null || !unsynced) {
      return;
    }
    unsynced = false;
    try {
      file.getFD().sync();
      if (!directorySynced) {
        FileTrees.force(Objects.requireNonNull(path.getParent()));
        directorySynced = true;
      }
    } catch (IOException e) {
      unsynced = true;
      throw e;
    }
  }

  /** Flushes a file of an earlier start, and its name, to disk. */
  void force() throws IOException {
    FileTrees.force(path);
    FileTrees.force(Objects.requireNonNull(path.getParent()));
  }

  /** Flushes and ends the file; nothing can be appended afterwards. */
  synchronized void finish() throws IOException {
    RandomAccessFile file = out;
    if (file != null) {
      truncateTornWrite(file);
      sync();
      out = null;
      file.close();
    }
  }

  /** All complete records in order, up to any torn by a machine crash. */
  List<PendingRecord> read() throws IOException {
    ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(path));
    List<PendingRecord> records = new ArrayList<>();
    unreadableBytes = in.remaining();
    while (in.remaining() >= FRAME_HEADER_BYTES + RECORD_HEADER_BYTES) {
      int length = in.getInt();
      int checksum = in.getInt();
      if (length < RECORD_HEADER_BYTES || length > in.remaining()
          || checksum(in.array(), in.position(), length) != checksum) {
        break;
      }
      int tenant = in.getInt();
      long runId = in.getLong();
      long number = in.getLong();
      byte[] encrypted = new byte[length - RECORD_HEADER_BYTES];
      in.get(encrypted);
      records.add(new PendingRecord(tenant, runId, number, encrypted));
      unreadableBytes = in.remaining();
    }
    return records;
  }

  /** The number of unreadable bytes that the last {@link #read} found after the last complete record. */
  int unreadableBytes() {
    return unreadableBytes;
  }

  /** Deletes the file once its records are in the log. */
  void delete() throws IOException {
    finish();
    Files.deleteIfExists(path);
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
