package io.spike.raft.recovery;

import io.spike.raft.model.RaftSettings;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks Ratis' log files before Ratis opens them. Ratis refuses to start on any bad record, but one kind is the normal
 * result of a power cut and can be repaired: a torn last record in the open segment, of which whole sectors never
 * reached the disk. Its fsync never returned, so it was never acknowledged, and it is truncated. Any other corruption
 * is left untouched and reported with the file name.
 *
 * <p>A segment is {@code RaftLog1} followed by records: length as a varint, protobuf entry, and CRC-32C (big-endian)
 * over both. The rest is preallocated zeros.
 */
public final class LogCheck {

  private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);
  private static final byte[] MAGIC = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern OPEN_SEGMENT = Pattern.compile("log_inprogress_(\\d+)");
  private static final Pattern CLOSED_SEGMENT = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final int SECTOR_BYTES = 512;
  /** Ciphertext may end in a few zero bytes by chance; more than this means that the sector was not fully written. */
  private static final int MAX_CHANCE_ZEROS = 8;

  private LogCheck() {}

  /**
   * Checks the open segment, truncates a torn tail, compares the log's end with the replica, and removes a log that the
   * newest snapshot supersedes.
   *
   * @param directory Ratis' {@code current} directory; may not exist yet
   * @param applied the replica's position
   * @param snapshot the newest snapshot's position, or {@link RaftPosition#NONE}
   * @throws DamagedException with one sentence that names the file
   */
  public static void checkAndRepair(Path directory, RaftPosition applied, RaftPosition snapshot) throws IOException {
    boolean formatted = Files.exists(directory.resolve("raft-meta"));
    if (!formatted && applied.index() >= 0) {
      throw new DamagedException("the store has applied Raft entries up to " + applied.index() + ", but " + directory
          + " has no raft-meta: a node that lost its vote must be replaced", null);
    }
    if (!formatted) {
      return;
    }
    long end = -1;
    for (Path file : segments(directory)) {
      Matcher closed = CLOSED_SEGMENT.matcher(file.getFileName().toString());
      Matcher open = OPEN_SEGMENT.matcher(file.getFileName().toString());
      if (closed.matches()) {
        end = Math.max(end, Long.parseLong(closed.group(2)));
      } else if (open.matches()) {
        end = Math.max(end, checkOpenSegment(file, Long.parseLong(open.group(1)), applied.index()));
      }
    }
    if (end < applied.index() && snapshot.index() < applied.index()) {
      throw new DamagedException("the store has applied Raft entries up to " + applied.index() + ", but the log in "
          + directory + " ends at " + end + ": log files are missing", null);
    }
    if (firstIndex(directory) <= snapshot.index() && !containsEntry(directory, snapshot, end)) {
      deleteSupersededLog(directory, snapshot, end);
    }
  }

  private static boolean containsEntry(Path directory, RaftPosition at, long end) throws IOException {
    Optional<byte[]> entry = at.index() > end ? Optional.empty() : readEntry(directory, at.index());
    return entry.isPresent() && LogEntryProto.parseFrom(entry.get()).getTerm() == at.term();
  }

  /**
   * A snapshot holds only committed state. A log that ends before it adds nothing, and Ratis, which does not check this
   * at startup, would reject every entry after the snapshot. A log with a different entry at the snapshot's index
   * continues from uncommitted entries, which would be replicated as if they were committed.
   */
  private static void deleteSupersededLog(Path directory, RaftPosition snapshot, long end) throws IOException {
    LOG.warn(
        "the Raft log in {} ends at index {} and lacks the term {} entry of snapshot {}; removing the log files",
        directory, end, snapshot.term(), snapshot.index());
    // The log is the evidence for the group's members; once it is gone, the meta file copy is.
    new MetaFileCopy(directory).save();
    List<Path> newestFirst = new ArrayList<>(segments(directory));
    newestFirst.sort(Comparator.comparingLong(LogCheck::segmentStartIndex).reversed());
    for (Path segment : newestFirst) {
      Files.delete(segment);
    }
    FileTrees.force(directory);
  }

  /**
   * Checks every byte of Ratis' files without changing any. A torn tail is left to {@link #checkAndRepair}.
   *
   * @return one sentence that names the corrupt file; empty if all files are intact or there are none
   */
  public static Optional<String> findDamage(Path directory) throws IOException {
    List<Path> segments = segments(directory);
    Path meta = directory.resolve("raft-meta");
    Path configuration = directory.resolve("raft-meta.conf");
    if (!Files.exists(meta)) {
      return segments.isEmpty() && !Files.exists(configuration)
          ? Optional.empty()
          : Optional.of(meta + " is missing, so this node's vote is lost");
    }
    if (MetaFiles.readVote(meta).isEmpty()) {
      return Optional.of(meta + " does not contain a term and a vote");
    }
    if (Files.exists(configuration) && MetaFiles.configurationIndex(Files.readAllBytes(configuration)).isEmpty()) {
      return Optional.of(configuration + " does not contain the member list");
    }
    if (!Files.exists(configuration) && !segments.isEmpty() && firstIndex(directory) > 0) {
      return Optional.of(configuration + " is missing, so the member list is lost");
    }
    Optional<String> damage = findSegmentDamage(segments);
    return damage.isPresent() ? damage : new MetaFileCopy(directory).findContradiction();
  }

  private static Optional<String> findSegmentDamage(List<Path> segments) throws IOException {
    List<Path> inOrder = new ArrayList<>(segments);
    inOrder.sort(Comparator.comparingLong(LogCheck::segmentStartIndex));
    long next = -1;
    for (Path file : inOrder) {
      long first = segmentStartIndex(file);
      if (first < 0) {
        continue;
      }
      if (next >= 0 && first != next) {
        return Optional
            .of("Raft log file " + file + " does not continue from entry " + (next - 1) + ": files are missing");
      }
      SegmentScan scan = scan(Files.readAllBytes(file));
      if (scan.fault() != null && !scan.isTorn()) {
        return Optional.of("Raft log file " + file + " is damaged at offset " + scan.end() + " (entry "
            + (first + scan.records()) + "): " + scan.fault());
      }
      next = first + scan.records();
      Matcher closed = CLOSED_SEGMENT.matcher(file.getFileName().toString());
      if (closed.matches() && next != Long.parseLong(closed.group(2)) + 1) {
        return Optional.of("Raft log file " + file + " ends at entry " + (next - 1));
      }
    }
    return Optional.empty();
  }

  /** The first index of a segment; -1 for another file. */
  private static long segmentStartIndex(Path segment) {
    String name = segment.getFileName().toString();
    Matcher open = OPEN_SEGMENT.matcher(name);
    Matcher closed = CLOSED_SEGMENT.matcher(name);
    return open.matches() ? Long.parseLong(open.group(1)) : closed.matches() ? Long.parseLong(closed.group(1)) : -1;
  }

  /** The stored bytes of the entry at this index; empty if no segment holds it. */
  public static Optional<byte[]> readEntry(Path directory, long index) throws IOException {
    for (Path segment : segments(directory)) {
      long first = segmentStartIndex(segment);
      Matcher closed = CLOSED_SEGMENT.matcher(segment.getFileName().toString());
      if (first >= 0 && first <= index && (!closed.matches() || index <= Long.parseLong(closed.group(2)))) {
        return readEntry(Files.readAllBytes(segment), index - first);
      }
    }
    return Optional.empty();
  }

  private static Optional<byte[]> readEntry(byte[] file, long record) {
    int at = MAGIC.length;
    for (long i = 0; at < file.length && file[at] != 0; i++) {
      RecordLength length = readRecordLength(file, at);
      if (length == null || length.bytes() <= 0 || length.end() + Integer.BYTES > file.length) {
        return Optional.empty();
      }
      if (i == record) {
        return Optional.of(Arrays.copyOfRange(file, length.end() - length.bytes(), length.end()));
      }
      at = length.end() + Integer.BYTES;
    }
    return Optional.empty();
  }

  /** Receives the bytes of an entry. */
  @FunctionalInterface
  public interface EntryConsumer {
    /** An exception thrown here aborts {@link #forEachEntry}. */
    void accept(byte[] entry) throws IOException;
  }

  /** Reads all entries in order, stopping at a torn tail; throws {@link DamagedException} for other corruption. */
  public static void forEachEntry(Path directory, EntryConsumer consumer) throws IOException {
    List<Path> inOrder = segments(directory).stream().sorted(Comparator.comparingLong(LogCheck::segmentStartIndex))
        .toList();
    for (Path segment : inOrder) {
      byte[] file = Files.readAllBytes(segment);
      SegmentScan scan = scan(file);
      if (scan.fault() != null && !scan.isTorn()) {
        throw new DamagedException("Raft log file " + segment + " is damaged at offset " + scan.end(), null);
      }
      int at = MAGIC.length;
      for (long i = 0; i < scan.records(); i++) {
        RecordLength length = Objects.requireNonNull(readRecordLength(file, at));
        consumer.accept(Arrays.copyOfRange(file, length.end() - length.bytes(), length.end()));
        at = length.end() + Integer.BYTES;
      }
    }
  }

  /** The lowest index that a segment may hold; {@link Long#MAX_VALUE} where there is none. */
  public static long firstIndex(Path directory) throws IOException {
    long first = Long.MAX_VALUE;
    for (Path segment : segments(directory)) {
      long start = segmentStartIndex(segment);
      first = start < 0 ? first : Math.min(first, start);
    }
    return first;
  }

  private static List<Path> segments(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "log_*")) {
        found.forEach(files::add);
      }
    }
    files.sort(null);
    return files;
  }

  private static long checkOpenSegment(Path file, long first, long applied) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    SegmentScan scan = scan(bytes);
    long next = first + scan.records();
    if (scan.fault() == null) {
      return next - 1;
    }
    if (!scan.isTorn() || next <= applied) {
      throw new DamagedException("Raft log file " + file + " is damaged at offset " + scan.end() + " (entry " + next
          + "): " + scan.fault(), null);
    }
    LOG.warn("truncating Raft log file {} at offset {} (entry {}): it ends in a partially written record "
        + "that was never acknowledged", file, scan.end(), next);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(scan.end());
      channel.force(true);
    }
    return next - 1;
  }

  /**
   * The result of scanning a segment.
   *
   * @param records number of intact records from the start
   * @param end the offset after them
   * @param fault what is wrong at that offset; null if only zeros follow
   * @param isTorn whether the fault is a record of which whole sectors were never written
   */
  public record SegmentScan(long records, int end, @Nullable String fault, boolean isTorn) {}

  /** Scans the entries of one Raft log file. */
  public static SegmentScan scan(byte[] file) {
    for (int i = 0; i < MAGIC.length; i++) {
      if (i >= file.length || file[i] != MAGIC[i]) {
        // Ratis itself drops a segment whose header is cut short or still zeros.
        return isAllZeros(file, i, file.length)
            ? new SegmentScan(0, i, null, false)
            : new SegmentScan(0, i, "missing header", false);
      }
    }
    long records = 0;
    int at = MAGIC.length;
    while (at < file.length && file[at] != 0) {
      RecordLength length = readRecordLength(file, at);
      if (length != null && (length.bytes() <= 0 || length.bytes() > RaftSettings.MAX_ENTRY_BYTES)) {
        return new SegmentScan(records, at, "invalid record length " + length.bytes(), false);
      }
      if (length == null || length.end() + Integer.BYTES > file.length) {
        boolean looksTorn = file[file.length - 1] != 0 && !hasFlippedLengthBit(file, at);
        return new SegmentScan(records, at, "truncated record", looksTorn);
      }
      int end = length.end() + Integer.BYTES;
      if (!hasValidChecksum(file, at, length.end())) {
        return new SegmentScan(records, at, "checksum does not match",
            isTorn(file, at, end) && !hasFlippedLengthBit(file, at));
      }
      at = end;
      records++;
    }
    return isAllZeros(file, at, file.length)
        ? new SegmentScan(records, at, null, false)
        : new SegmentScan(records, at, "unexpected data after the last record", false);
  }

  /**
   * Whether [from, to) looks like a write that lost whole sectors: only zeros follow it, and the zeros inside it begin
   * and end at sector boundaries. Bit rot in the last record, including its length, does not look like this.
   */
  private static boolean isTorn(byte[] file, int from, int to) {
    if (!isAllZeros(file, to, file.length)) {
      return false;
    }
    int last = to - 1;
    while (last > from && file[last] == 0) {
      last--;
    }
    int boundary = (last / SECTOR_BYTES + 1) * SECTOR_BYTES;
    // The written part can end in zeros of its own, as padding does.
    if (boundary <= to - Integer.BYTES && hasMatchingLength(file, from)) {
      return true;
    }
    if (boundary < to - MAX_CHANCE_ZEROS) {
      // The end is missing, so the written part must fill its sector.
      return boundary - 1 - last <= MAX_CHANCE_ZEROS;
    }
    for (int sector = (from / SECTOR_BYTES + 1) * SECTOR_BYTES; sector + SECTOR_BYTES <= to; sector += SECTOR_BYTES) {
      if (isAllZeros(file, sector, sector + SECTOR_BYTES)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the entry's own fields end where the record's length says, which rules out a damaged length. */
  private static boolean hasMatchingLength(byte[] file, int at) {
    RecordLength length = Objects.requireNonNull(readRecordLength(file, at));
    CodedInputStream fields = CodedInputStream.newInstance(file, length.end() - length.bytes(), length.bytes());
    try {
      fields.skipMessage();
      return fields.isAtEnd();
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Whether flipping one bit of the length yields an intact record at {@code at}, which means bit rot and not a torn
   * write.
   */
  private static boolean hasFlippedLengthBit(byte[] file, int at) {
    for (int bit = 0; bit < 4 * Byte.SIZE; bit++) {
      int byteOffset = at + bit / Byte.SIZE;
      if (byteOffset >= file.length) {
        return false;
      }
      file[byteOffset] ^= (byte) (1 << bit % Byte.SIZE);
      RecordLength length = readRecordLength(file, at);
      boolean found = length != null && length.end() + Integer.BYTES <= file.length
          && hasValidChecksum(file, at, length.end());
      file[byteOffset] ^= (byte) (1 << bit % Byte.SIZE);
      if (found) {
        return true;
      }
    }
    return false;
  }

  /** A record's length and the offset after its entry, where the checksum is. */
  private record RecordLength(int bytes, long unclampedEnd) {
    int end() {
      return (int) Math.min(unclampedEnd, Integer.MAX_VALUE - Integer.BYTES);
    }
  }

  /** Reads the varint at {@code at}; null when the file ends inside it. */
  private static @Nullable RecordLength readRecordLength(byte[] file, int at) {
    int length = 0;
    int body = at;
    for (int shift = 0; shift < 35 && body < file.length; shift += 7) {
      length |= (file[body] & 0x7f) << shift;
      if (file[body++] >= 0) {
        return new RecordLength(length, (long) body + Math.max(0, length));
      }
    }
    return null;
  }

  private static boolean hasValidChecksum(byte[] file, int from, int to) {
    CRC32C sum = new CRC32C();
    sum.update(file, from, to - from);
    return (int) sum.getValue() == ByteBuffer.wrap(file).getInt(to);
  }

  private static boolean isAllZeros(byte[] file, int from, int to) {
    for (int i = from; i < to; i++) {
      if (file[i] != 0) {
        return false;
      }
    }
    return true;
  }
}
