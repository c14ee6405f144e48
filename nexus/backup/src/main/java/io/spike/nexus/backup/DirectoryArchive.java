package io.spike.nexus.backup;

import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/** Stores audit segments in an existing directory that all nodes share. */
record DirectoryArchive(Path directory) implements SegmentArchive {

  @Override
  public void put(String name, byte[] content) throws IOException {
    // Unique, because a deposed leader may be writing the same segment.
    Path partial = resolve(name + "." + UUID.randomUUID() + ".partial");
    try {
      Files.write(partial, content);
      new DirectoryTarget(directory).publish(partial, name);
    } catch (IOException e) {
      throw failure("write", name, e);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  @Override
  public byte[] get(String name) throws IOException {
    Path file = resolve(name);
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(AuditArchives.MAX_OBJECT_BYTES);
    } catch (IOException e) {
      throw failure("read", name, e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Path file = resolve(name);
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw failure("delete", name, e);
    }
  }

  /** A missing directory is an outage, so that a deletion is retried and nothing lands under an absent mount. */
  private Path resolve(String name) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException("archive directory " + directory + " does not exist");
    }
    Mount.requireMounted(Mount.FSTAB, directory);
    if (name.contains("/")) {
      throw new IOException("'" + name + "' is not the name of an archived segment");
    }
    return directory.resolve(name);
  }

  private IOException failure(String action, String name, IOException cause) {
    return new IOException("cannot " + action + " " + directory.resolve(name) + ": " + switch (cause) {
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      default -> cause.getMessage();
    }, cause);
  }
}
