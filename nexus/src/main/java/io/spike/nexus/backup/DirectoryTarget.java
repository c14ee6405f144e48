package io.spike.nexus.backup;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores backups in an existing directory, such as a mount shared by all nodes. Partial copies left by a crash are
 * listed under their own names, so that they can be deleted.
 */
record DirectoryTarget(Path directory) implements BackupTarget {

  private static final String PARTIAL = ".partial";

  @Override
  public List<String> list(String prefix) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException("backup directory " + directory + " does not exist");
    }
    if (!Files.isWritable(directory)) {
      throw new IOException("backup directory " + directory + " is not writable by this node");
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith(prefix)).toList();
    }
  }

  @Override
  public void put(String name, Path file) throws IOException {
    Path partial = directory.resolve(name + PARTIAL);
    try {
      Files.copy(file, partial, StandardCopyOption.REPLACE_EXISTING);
      publish(partial, name);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Renames a complete file durably. */
  void publish(Path partial, String name) throws IOException {
    FileTrees.force(partial);
    Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(directory);
  }

  @Override
  public InputStream get(String name) throws IOException {
    return Files.newInputStream(directory.resolve(name));
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }
}
