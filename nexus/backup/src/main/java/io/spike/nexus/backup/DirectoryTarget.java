package io.spike.nexus.backup;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores backups in an existing directory, such as a mount shared by all nodes. Partial copies left by a crash are
 * listed under their own names, so that they can be deleted. A caller can be interrupted even if the mount hangs.
 */
record DirectoryTarget(Path directory) implements BackupTarget {

  private static final String PARTIAL = ".partial";

  @Override
  public Map<String, String> listTags(String prefix, String after) throws IOException {
    return MountCalls.call(() -> readTags(prefix, after));
  }

  private Map<String, String> readTags(String prefix, String after) throws IOException {
    requireExists();
    String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
    Map<String, String> tags = new TreeMap<>();
    if (Files.notExists(directory.resolve(folder))) {
      // The whole target may have disappeared since the first check.
      requireExists();
      return tags;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve(folder))) {
      for (Path file : files) {
        String name = folder + file.getFileName();
        if (name.startsWith(prefix) && name.compareTo(after) > 0) {
          tagOf(file).ifPresent(tag -> tags.put(name, tag));
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException("cannot list backup directory " + directory, e);
    }
    return tags;
  }

  /** Empty if the file was just renamed or deleted. */
  private static Optional<String> tagOf(Path file) throws IOException {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(attributes.size() + " " + attributes.lastModifiedTime())
          .filter(_ -> !attributes.isDirectory());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private void requireExists() throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException("backup directory " + directory + " does not exist");
    }
    Mount.requireMounted(Mount.FSTAB, directory);
  }

  @Override
  public void requireWritable() throws IOException {
    MountCalls.run(this::checkWritable);
  }

  private void checkWritable() throws IOException {
    requireExists();
    if (!Files.isWritable(directory)) {
      throw new IOException("backup directory " + directory + " is not writable by this node");
    }
  }

  @Override
  public void putBytes(String name, byte[] content, Duration timeout) throws IOException {
    write(name, partial -> Files.write(partial, content));
  }

  private interface Content {
    void writeTo(Path file) throws IOException;
  }

  private void write(String name, Content content) throws IOException {
    MountCalls.run(() -> {
      checkWritable();
      Path partial = directory.resolve(name + PARTIAL);
      createFolder(folderOf(name));
      try {
        content.writeTo(partial);
        publish(partial, name);
      } finally {
        Files.deleteIfExists(partial);
      }
    });
  }

  /** Never creates the target itself, which would hide that it has just disappeared. */
  private void createFolder(Path folder) throws IOException {
    if (folder.equals(directory) || Files.exists(folder)) {
      return;
    }
    Path parent = Objects.requireNonNull(folder.getParent());
    createFolder(parent);
    try {
      Files.createDirectory(folder);
    } catch (FileAlreadyExistsException _) {
      // Another node has created it.
    }
    FileTrees.force(parent);
  }

  private Path folderOf(String name) {
    return Objects.requireNonNull(directory.resolve(name).getParent());
  }

  @Override
  public byte[] getBytes(String name, int maxBytes, Duration timeout) throws IOException {
    try (InputStream in = get(name)) {
      return in.readNBytes(maxBytes);
    }
  }

  @Override
  public void put(String name, Path file) throws IOException {
    write(name, partial -> Files.copy(file, partial, StandardCopyOption.REPLACE_EXISTING));
  }

  /** Renames a complete file durably. */
  void publish(Path partial, String name) throws IOException {
    FileTrees.force(partial);
    Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(folderOf(name));
  }

  @Override
  public InputStream get(String name) throws IOException {
    return MountCalls.open(directory.resolve(name));
  }

  @Override
  public void delete(String name) throws IOException {
    MountCalls.run(() -> Files.deleteIfExists(directory.resolve(name)));
  }
}
