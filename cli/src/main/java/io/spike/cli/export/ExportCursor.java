package io.spike.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where an audit export resumes: its destination has every log entry up to {@code position}, except the pending ones,
 * which were held back because their tenant was sealed.
 *
 * @param pending by tenant number, the first sequence still to be sent
 */
record ExportCursor(Position position, Map<Long, Long> pending) {

  ExportCursor {
    pending = Map.copyOf(pending);
  }

  ExportCursor(Position position) {
    this(position, Map.of());
  }

  /** Reads a state file: the position, then a line {@code pending TENANT SEQUENCE} for each tenant. */
  static ExportCursor read(Path file) throws IOException {
    List<String> lines = Files.readString(file, UTF_8).strip().lines().toList();
    Position position = parsePosition(lines.isEmpty() ? "" : lines.getFirst());
    Map<Long, Long> pending = new HashMap<>();
    for (int i = 1; i < lines.size(); i++) {
      if (!lines.get(i).matches("pending [0-9]{1,10} [1-9][0-9]{0,17}"))
        throw new IllegalArgumentException("line " + (i + 1) + " is not 'pending TENANT SEQUENCE'");
      String[] words = lines.get(i).split(" ", -1);
      pending.put(Long.parseLong(words[1]), Long.parseLong(words[2]));
    }
    return new ExportCursor(position, pending);
  }

  /** The error omits the line, because a mistyped name can point at a file with a secret. */
  private static Position parsePosition(String line) {
    try {
      return Position.parse(line);
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("line 1 is not a position of the form <epoch>.<sequence>");
    }
  }

  /** Replaces the file atomically. */
  void write(Path file) throws IOException {
    StringBuilder text = new StringBuilder(position + "\n");
    new TreeMap<>(pending).forEach((tenant, from) -> text.append("pending " + tenant + " " + from + "\n"));
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(temporary, text, UTF_8, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
