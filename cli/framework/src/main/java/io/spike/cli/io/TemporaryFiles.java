package io.spike.cli.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The temporary files of this process, which are removed when it exits. Each has the process ID in its name, so that
 * the next writer of the same destination can remove what a killed process left. Thread-safe.
 */
final class TemporaryFiles {

  /** While a thread holds this lock, a signal does not end the process. */
  static final Object EXIT_LOCK = new Object();

  private static final long PID = ProcessHandle.current().pid();
  private static final Set<Path> IN_USE = new HashSet<>();
  private static boolean hasShutdownHook;
  private static boolean isExiting;

  private TemporaryFiles() {}

  /** @param destination in a directory that is named by its real path */
  static Path nameFor(Path destination) {
    return destination.resolveSibling(prefix(destination) + PID + "." + UUID.randomUUID());
  }

  private static String prefix(Path destination) {
    return "." + destination.getFileName() + ".";
  }

  /** Creates the file for its owner only. */
  static FileChannel create(Path file) throws IOException {
    synchronized (EXIT_LOCK) {
      try {
        if (!hasShutdownHook)
          Runtime.getRuntime().addShutdownHook(new Thread(TemporaryFiles::removeOnExit));
        hasShutdownHook = true;
      } catch (IllegalStateException _) {
        isExiting = true;
      }
      if (isExiting)
        throw new IOException("the command was interrupted");
      FileChannel channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      IN_USE.add(file);
      return channel;
    }
  }

  /** Also to be called after the file was renamed. */
  static void remove(Path file) throws IOException {
    synchronized (EXIT_LOCK) {
      IN_USE.remove(file);
      Files.deleteIfExists(file);
    }
  }

  static void removeAbandoned(Path destination) {
    Pattern names = Pattern.compile(Pattern.quote(prefix(destination)) + "([0-9]{1,10})\\.[0-9a-f-]{36}");
    try (DirectoryStream<Path> siblings = Files.newDirectoryStream(destination.getParent())) {
      for (Path sibling : siblings) {
        Matcher name = names.matcher(sibling.getFileName().toString());
        if (name.matches() && isAbandoned(sibling, Long.parseLong(name.group(1))))
          sibling.toFile().delete();
      }
    } catch (IOException | DirectoryIteratorException _) {
      // A directory can be writable without being readable.
    }
  }

  /** In a container, the killed process often had the same ID as this one. */
  private static boolean isAbandoned(Path file, long pid) {
    synchronized (EXIT_LOCK) {
      return pid == PID ? !IN_USE.contains(file) : ProcessHandle.of(pid).isEmpty();
    }
  }

  private static void removeOnExit() {
    synchronized (EXIT_LOCK) {
      isExiting = true;
      IN_USE.forEach(file -> file.toFile().delete());
    }
  }
}
