package io.spike.store.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Directory tree operations: fsync, delete, and crash-safe replacement. Stateless; nothing else may modify the same
 * directories concurrently.
 */
public final class FileTrees {

  /** A callback that runs in the middle of {@link #exchange}. */
  @FunctionalInterface
  public interface ExchangeCallback {
    /** An exception thrown here aborts the exchange. */
    void run() throws IOException;
  }

  private FileTrees() {}

  /** Forces a file's bytes, or a directory's names, to disk. */
  public static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Forces every file and directory below {@code root}, and itself, to disk. */
  public static void forceAll(Path root) throws IOException {
    forceAll(root, _ -> true);
  }

  /** As {@link #forceAll(Path)}, but only for the files that match {@code filter}. */
  public static void forceAll(Path root, Predicate<Path> filter) throws IOException {
    Files.walkFileTree(root, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (filter.test(file)) {
          force(file);
        }
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
        if (failure != null) {
          throw failure;
        }
        force(directory);
        return FileVisitResult.CONTINUE;
      }
    });
  }

  /**
   * Writes a file atomically through a sibling {@code .new} file: after a crash it holds either its old content or all
   * of {@code content}.
   */
  public static void write(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.write(temporary, content);
    force(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    force(parent(file));
  }

  /** Deletes {@code root} and everything below it; does nothing when it does not exist. */
  public static void delete(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    Files.walkFileTree(root, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        Files.delete(file);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
        if (failure != null) {
          throw failure;
        }
        Files.delete(directory);
        return FileVisitResult.CONTINUE;
      }
    });
  }

  /** Makes {@code target} a durable copy of {@code from}; files that match {@code hardLinked} are hard-linked. */
  public static void copy(Path from, Path target, Predicate<Path> hardLinked) throws IOException {
    Files.createDirectory(target);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Path copy = target.resolve(file.getFileName().toString());
        if (hardLinked.test(file)) {
          Files.createLink(copy, file);
        } else {
          Files.copy(file, copy);
        }
      }
    }
    forceAll(target);
  }

  /** The sibling path where {@link #exchange} expects the replacement for {@code directory}. */
  public static Path replacementPath(Path directory) {
    return directory.resolveSibling(directory.getFileName() + ".next");
  }

  /**
   * Replaces {@code directory} with its complete and durable {@link #replacementPath}. After a crash at any point, {@link
   * #recoverExchange} finds one of the two intact.
   *
   * @param callback runs while neither is in place
   */
  public static void exchange(Path directory, ExchangeCallback callback) throws IOException {
    Path old = oldPath(directory);
    delete(old);
    if (Files.exists(directory)) {
      Files.move(directory, old, StandardCopyOption.ATOMIC_MOVE);
    }
    callback.run();
    Files.move(replacementPath(directory), directory, StandardCopyOption.ATOMIC_MOVE);
    force(parent(directory));
    delete(old);
  }

  /**
   * Completes or rolls back an interrupted exchange. Afterwards {@code directory} is the old one, the new one, or still
   * absent, and no temporary directory remains.
   */
  public static void recoverExchange(Path directory) throws IOException {
    if (!Files.exists(directory) && Files.exists(oldPath(directory))) {
      // Between the two renames the successor is complete. If it is missing, the disk reordered the renames and only
      // the old directory exists.
      Path intact = Files.exists(replacementPath(directory)) ? replacementPath(directory) : oldPath(directory);
      Files.move(intact, directory, StandardCopyOption.ATOMIC_MOVE);
      force(parent(directory));
    }
    delete(replacementPath(directory));
    delete(oldPath(directory));
  }

  private static Path oldPath(Path directory) {
    return directory.resolveSibling(directory.getFileName() + ".old");
  }

  private static Path parent(Path directory) {
    return Objects.requireNonNull(directory.toAbsolutePath().getParent(),
        "a store's directory must not be the file system root");
  }
}
