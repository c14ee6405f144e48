package io.spike.cli.io;

import io.spike.api.wire.RecoveryText;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the root key's recovery shards (Shamir shares) to files named as in Go SPIKE,
 * {@code spike.recovery.<index>.txt}, in a directory that only its owner can read.
 */
public final class RecoveryFiles {

  private static final Pattern NAME = Pattern.compile("spike\\.recovery\\.[0-9]+\\.txt");

  private final Path directory;

  /**
   * Uses an empty directory, creating it if needed.
   *
   * @param force whether existing recovery files may be replaced
   */
  public RecoveryFiles(Path directory, boolean force) throws CommandException {
    this.directory = directory;
    try {
      if (!Files.exists(directory)) {
        Files.createDirectories(directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      if (!force && !listFiles().isEmpty())
        throw CommandException.usage("the recovery directory " + directory
            + " is not empty; use --force to overwrite the recovery files in it.");
    } catch (NotDirectoryException _) {
      throw CommandException.usage(directory + " is not a directory.");
    } catch (IOException | UnsupportedOperationException e) {
      throw CommandException.usage("the recovery directory " + directory + " cannot be used: " + e + ".");
    }
  }

  /** Decides by the name alone. */
  public static boolean isShardFile(Path file) {
    return NAME.matcher(file.getFileName().toString()).matches();
  }

  private List<Path> listFiles() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Durably writes one file per shard before deleting old files; the caller still owns the shards. */
  public void write(SortedMap<Integer, byte[]> shards) throws CommandException {
    try {
      List<Path> staged = new ArrayList<>();
      for (Map.Entry<Integer, byte[]> shard : shards.entrySet()) {
        Path file = directory.resolve("spike.recovery." + shard.getKey() + ".txt.new");
        Files.deleteIfExists(file);
        write(file, RecoveryText.print(shard.getKey(), shard.getValue()));
        staged.add(file);
      }
      syncDirectory(directory);
      for (Path old : listFiles()) {
        if (isShardFile(old))
          Files.delete(old);
      }
      for (Path file : staged) {
        String name = file.getFileName().toString();
        Files.move(file, file.resolveSibling(name.substring(0, name.length() - ".new".length())),
            StandardCopyOption.ATOMIC_MOVE);
      }
      syncDirectory(directory);
    } catch (IOException | UnsupportedOperationException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "the recovery files cannot be written: " + e + ".");
    }
  }

  private static void syncDirectory(Path directory) throws IOException {
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    }
  }

  /** Wipes {@code text}. */
  private static void write(Path file, byte[] text) throws IOException {
    try (FileChannel out = FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      ByteBuffer bytes = ByteBuffer.wrap(text);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      out.force(true);
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }
}
