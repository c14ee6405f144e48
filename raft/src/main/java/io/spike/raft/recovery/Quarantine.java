package io.spike.raft.recovery;

import io.spike.raft.model.RaftSettings;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps corrupt and discarded files next to the Raft directory for inspection, one set of each. Stateless except for
 * that location.
 */
public final class Quarantine {

  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

  private final Path location;

  public Quarantine(RaftSettings settings) {
    location = parent(settings.directory());
  }

  /** Quarantines a corrupt directory with {@link #move}; returns the destination. */
  Path moveDamaged(Path directory, String name) throws IOException {
    return move(directory, name + ".damaged");
  }

  /** Quarantines a directory that its node discarded with {@link #move}; returns the destination. */
  public Path moveReplaced(Path directory, String name) throws IOException {
    return move(directory, name + ".replaced");
  }

  /** Deletes a directory in one step, as a crash sees it, and leaves quarantined files alone. */
  public void deleteAtomically(Path directory) throws IOException {
    FileTrees.delete(move(directory, "discarded"));
  }

  /**
   * Moves the directory durably; an earlier one at the destination is deleted, which is logged. Does nothing if the
   * directory is absent.
   */
  private Path move(Path directory, String name) throws IOException {
    Path target = location.resolve(name);
    if (Files.exists(directory)) {
      if (Files.exists(target)) {
        LOG.warn("deleting previously quarantined {} to make room for {}", target, directory);
        FileTrees.delete(target);
      }
      Files.move(directory, target, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(location);
      FileTrees.force(parent(directory));
    }
    return target;
  }

  /** Deletes all quarantined files, since they may hold data that must be erased. */
  public void delete() throws IOException {
    try (DirectoryStream<Path> quarantined = Files.newDirectoryStream(location, "*.{damaged,replaced}")) {
      for (Path target : quarantined) {
        LOG.warn("deleting quarantined {} because it may contain destroyed values", target);
        FileTrees.delete(target);
      }
    }
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.toAbsolutePath().getParent(),
        "a node's directory must not be the file system root");
  }
}
