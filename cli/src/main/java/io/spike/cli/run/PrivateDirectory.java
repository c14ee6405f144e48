package io.spike.cli.run;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A directory in memory for the files of one {@code spike run}. It is removed when the command ends or, after a SIGKILL,
 * by the same user's next one.
 */
final class PrivateDirectory implements AutoCloseable {

  static final String VARIABLE = "SPIKE_FILES";
  /** Stands for the directory in templates and in the program's arguments. */
  static final String PLACEHOLDER = "{files}";

  private static final String NAME_PREFIX = "spike-run-";
  /** Locked while its command runs. A process ID would mean nothing in another container with the same volume. */
  private static final String LOCK = ".spike-lock";
  private static final Set<String> MEMORY_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");

  private final Path path;
  private final Console console;
  private @Nullable FileChannel lock;

  private PrivateDirectory(Path path, Console console) {
    this.path = path;
    this.console = console;
  }

  /** Chooses the path, and creates nothing. {@code file} is for the error. */
  static PrivateDirectory choose(String file, Console console) throws CommandException {
    // systemd separates several runtime directories with colons.
    for (String name : List.of(console.variable("RUNTIME_DIRECTORY").split(":", -1)[0],
        console.variable("XDG_RUNTIME_DIR"), Platform.CURRENT.isLinux() ? "/dev/shm" : "")) {
      if (name.startsWith("/") && isUsable(Path.of(name)))
        return new PrivateDirectory(Path.of(name, NAME_PREFIX + UUID.randomUUID()), console);
    }
    throw CommandException.usage("there is no writable file system in memory for '" + file
        + "'; name a destination with a slash, such as ./" + file + ".");
  }

  private static boolean isUsable(Path directory) {
    try {
      return Files.isWritable(directory) && MEMORY_FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
    } catch (IOException _) {
      return false;
    }
  }

  String path() {
    return path.toString();
  }

  String resolve(String file) {
    return path.resolve(file).toString();
  }

  String substitute(String text) {
    return text.replace(PLACEHOLDER, path());
  }

  void create() throws CommandException {
    try {
      Files.createDirectory(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      // Locked before it has its name, so that no other command takes it for abandoned.
      Path staged = path.resolve(LOCK + ".new");
      lock = FileChannel.open(staged, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      var _ = lock.lock();
      Files.move(staged, path.resolve(LOCK));
    } catch (IOException e) {
      throw CommandException.usage("the directory " + path + " cannot be created: " + e.getMessage() + ".");
    }
    removeAbandoned();
  }

  private void removeAbandoned() {
    try (DirectoryStream<Path> siblings = Files.newDirectoryStream(path.resolveSibling("."), NAME_PREFIX + "*")) {
      for (Path sibling : siblings) {
        // Closing another channel to the own lock would release it.
        if (!sibling.endsWith(path.getFileName()) && isAbandoned(sibling))
          remove(sibling);
      }
    } catch (IOException | DirectoryIteratorException _) {
      // The parent directory need not be readable.
    }
  }

  private boolean isAbandoned(Path directory) {
    try {
      if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
          || !Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path)))
        return false;
      try (FileChannel other = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE)) {
        return other.tryLock() != null;
      }
    } catch (IOException | OverlappingFileLockException _) {
      return false;
    }
  }

  private void remove(Path directory) {
    try {
      // The lock goes last, so that the next command completes an interrupted removal.
      for (Path entry : PrivateFiles.list(directory)) {
        if (!entry.endsWith(LOCK))
          PrivateFiles.delete(entry);
      }
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      if (Files.exists(directory))
        console.notice("cannot remove " + directory + ": " + e.getMessage());
    }
  }

  @Override
  public void close() {
    if (lock == null)
      return;
    remove(path);
    try {
      lock.close();
    } catch (IOException _) {
      // Nothing was written to it.
    }
  }
}
