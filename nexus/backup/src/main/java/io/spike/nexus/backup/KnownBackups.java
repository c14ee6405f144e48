package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers, across restarts, the verified backups that this node has seen, to notice when one disappears. Not
 * thread-safe.
 *
 * @param location the target's setting; what was seen at another one is forgotten
 */
public record KnownBackups(Path file, String location) {

  /** Records a listing, and returns the backups that it lacks although retention would have kept them, newest first. */
  public List<BackupName> findMissing(BackupCatalog catalog, List<BackupName> verified) throws IOException {
    String scope = catalog.history() + " " + location + "\n";
    // Decodes leniently: a damaged file must not stop backups.
    String stored = Files.exists(file) ? UTF_8.decode(ByteBuffer.wrap(Files.readAllBytes(file))).toString() : "";
    Stream<BackupName> seen = stored.startsWith(scope)
        ? stored.lines().flatMap(line -> BackupName.parse(line).stream())
        : Stream.empty();
    List<BackupName> expected = Stream.concat(seen, verified.stream()).distinct().sorted(BackupName.NEWEST_FIRST)
        .limit(catalog.retainedCount()).toList();
    String next = scope + expected.stream().map(name -> name.file() + "\n").collect(Collectors.joining());
    if (!next.equals(stored)) {
      FileTrees.write(file, next.getBytes(UTF_8));
    }
    return expected.stream().filter(name -> !verified.contains(name)).toList();
  }
}
