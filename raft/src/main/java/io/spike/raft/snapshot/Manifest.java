package io.spike.raft.snapshot;

import io.spike.store.log.Replica.RaftPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The file list of one snapshot. Wire format: u64 term, u64 index, u32 count, then per file the name (modified UTF-8
 * with u16 length), u64 size and u32 CRC-32C.
 *
 * @param position the position that the snapshot covers
 * @param files sorted by name
 */
public record Manifest(RaftPosition position, List<Entry> files) {

  private static final int MAX_FILES = 1_000_000;

  /** {@code name} is relative to the snapshot, with slashes; {@code size} is in bytes; the checksum is CRC-32C. */
  public record Entry(String name, long size, int checksum) {
    /** Rejects names that escape the snapshot directory, and invalid sizes. */
    public Entry {
      Path path = Path.of(name);
      if (name.isEmpty() || path.isAbsolute() || !path.normalize().equals(path) || path.startsWith("..")) {
        throw new IllegalArgumentException(
            "snapshot file name '" + name + "' is not a normalized path inside the snapshot");
      }
      if (size < 0) {
        throw new IllegalArgumentException("snapshot file '" + name + "' has a negative size");
      }
    }

    /** Whether {@code file} has this size and content. */
    boolean matches(Path file) throws IOException {
      return Files.isRegularFile(file) && Files.size(file) == size && crc(file) == checksum;
    }
  }

  /** Computes the CRC-32C of a file. */
  @FunctionalInterface
  interface Checksum {
    int of(Path file) throws IOException;
  }

  static Manifest of(RaftPosition position, Path directory, Checksum checksum) throws IOException {
    List<Entry> entries = new ArrayList<>();
    List<Path> files;
    try (Stream<Path> found = Files.walk(directory)) {
      files = found.filter(Files::isRegularFile).sorted().toList();
    }
    for (Path file : files) {
      entries.add(new Entry(directory.relativize(file).toString(), Files.size(file), checksum.of(file)));
    }
    return new Manifest(position, entries);
  }

  static int crc(Path file) throws IOException {
    CRC32C sum = new CRC32C();
    byte[] buffer = new byte[1 << 16];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        sum.update(buffer, 0, read);
      }
    }
    return (int) sum.getValue();
  }

  public byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(position.term());
    out.writeLong(position.index());
    out.writeInt(files.size());
    for (Entry entry : files) {
      out.writeUTF(entry.name);
      out.writeLong(entry.size);
      out.writeInt(entry.checksum);
    }
    return bytes.toByteArray();
  }

  /** Reads what {@link #encode} wrote; throws for anything else. */
  public static Manifest decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    RaftPosition position = new RaftPosition(in.readLong(), in.readLong());
    int count = in.readInt();
    if (count < 0 || count > MAX_FILES) {
      throw new IOException("invalid file count in snapshot manifest: " + count);
    }
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(new Entry(in.readUTF(), in.readLong(), in.readInt()));
    }
    return new Manifest(position, entries);
  }
}
