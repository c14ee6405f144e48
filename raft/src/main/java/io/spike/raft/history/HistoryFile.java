package io.spike.raft.history;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Persists a node's {@link History} (the ID of its Raft log) in the file {@code history}: one line with the ID, whether
 * peers must send theirs ({@code required} or {@code optional}), and a checksum of both. The store cannot take its
 * place, because it is flushed only for snapshots.
 */
public final class HistoryFile {

  /** @param required whether every member sends its history, so that a Raft message without one is from another group */
  public record Content(History history, boolean required) {}

  private static final String REQUIRED = "required";

  private final Path file;

  /** @param groupDirectory the directory that holds the Raft log and the snapshots */
  public HistoryFile(Path groupDirectory) {
    file = groupDirectory.resolve("history");
  }

  /** Empty if the file is missing or damaged; the history is then derived from the data. */
  public Optional<Content> read() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String line = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    String[] fields = line.split(" ", 3);
    try {
      return Optional.of(new Content(History.decode(fields[0]), fields.length > 1 && fields[1].equals(REQUIRED)))
          .filter(content -> formatLine(content).equals(line));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Durably replaces the file. */
  public void write(Content content) throws IOException {
    Files.createDirectories(file.getParent());
    FileTrees.write(file, formatLine(content).getBytes(StandardCharsets.ISO_8859_1));
  }

  public void delete() throws IOException {
    Files.deleteIfExists(file);
  }

  private static String formatLine(Content content) {
    String fields = content.history.encode() + " " + (content.required ? REQUIRED : "optional");
    CRC32C checksum = new CRC32C();
    checksum.update(fields.getBytes(StandardCharsets.ISO_8859_1));
    return fields + " " + Long.toHexString(checksum.getValue()) + "\n";
  }
}
