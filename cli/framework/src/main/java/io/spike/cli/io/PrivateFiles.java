package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes files and directories that only their owner can read. A file is replaced in one step, and only if it differs. */
public final class PrivateFiles {

  /** Sets a file's owner or permissions before it becomes visible. */
  @FunctionalInterface
  public interface Access {
    void apply(Path file) throws IOException;
  }

  private PrivateFiles() {}

  public static void createDirectories(Path directory) throws IOException {
    Files.createDirectories(directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  public static boolean hasContent(Path file, byte[] content) throws IOException {
    return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
  }

  /** Returns whether the file has changed. */
  public static boolean write(Path file, String content) throws IOException {
    return write(file, content.getBytes(UTF_8));
  }

  public static boolean write(Path file, byte[] content) throws IOException {
    return write(file, content, _ -> {});
  }

  public static boolean write(Path file, byte[] content, Access access) throws IOException {
    if (hasContent(file, content)) {
      access.apply(file);
      return false;
    }
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    createDirectories(directory);
    Path staged = directory.resolve("." + file.getFileName() + ".new");
    Files.deleteIfExists(staged);
    try {
      Files.createFile(staged, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.write(staged, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      access.apply(staged);
      Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(staged);
    }
    OutputTarget.syncDirectoryOf(file);
    return true;
  }

  /** Deletes a file so that a power failure does not bring it back. */
  public static void deleteDurably(Path file) throws IOException {
    Files.deleteIfExists(file);
    OutputTarget.syncDirectoryOf(file);
  }

  /** The sorted entries of a directory, without the {@code lost+found} of a mount point; none if it does not exist. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(entry -> !entry.endsWith("lost+found")).sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  /** Deletes a file or a tree, if it exists. Symbolic links are not followed. */
  public static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : list(path)) {
        delete(entry);
      }
    }
    Files.deleteIfExists(path);
  }

  /** The JDK's messages for these exceptions name only the file. */
  public static CommandException toError(IOException e) {
    return CommandException.usage(switch (e) {
      case NoSuchFileException missing -> "'" + missing.getFile() + "' does not exist.";
      case AccessDeniedException denied -> "permission denied for '" + denied.getFile() + "'; run this as its owner.";
      case NotDirectoryException _,FileAlreadyExistsException _ -> "'" + e.getMessage() + "' is not a directory.";
      default -> e.getMessage() + ".";
    });
  }
}
