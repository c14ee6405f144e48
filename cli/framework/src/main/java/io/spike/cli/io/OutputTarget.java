package io.spike.cli.io;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A command's output: standard output, or a file readable only by its owner. A file is written under a temporary name
 * and renamed when complete. A failure or a signal other than SIGKILL removes the temporary file.
 */
public final class OutputTarget extends OutputStream {

  private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

  private final String name;
  private final Console console;
  private final boolean isExport;
  private @Nullable Path file;
  private @Nullable Path temporary;
  private @Nullable FileChannel channel;
  private boolean finished;

  private OutputTarget(String name, Console console, boolean isExport) {
    this.name = name;
    this.console = console;
    this.isExport = isExport;
  }

  /** The named file, or standard output if the name is empty. */
  public static OutputTarget of(String name, Console console) {
    return new OutputTarget(name, console, /* isExport= */ false);
  }

  /** Like {@link #of}, for output that has no secret's value. It refuses a file with shards before anything is written. */
  public static OutputTarget forExport(String name, Console console) {
    return new OutputTarget(name, console, /* isExport= */ true);
  }

  /** Writes {@code bytes} as the whole content of the named file, or to standard output if the name is empty. */
  public static void writeAll(String name, Console console, byte[] bytes) throws CommandException {
    writeAndClose(of(name, console), bytes);
  }

  /** Like {@link #writeAll}, with the check of {@link #forExport}. */
  public static void writeExport(String name, Console console, byte[] bytes) throws CommandException {
    writeAndClose(forExport(name, console), bytes);
  }

  /** Writes several files, by name. None is replaced unless all could be written. */
  public static void writeTogether(Map<String, byte[]> files, Console console) throws CommandException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      writeAll(file.getKey(), console, file.getValue());
    }
  }

  private static void writeAndClose(OutputTarget target, byte[] bytes) throws CommandException {
    try (target) {
      target.write(bytes);
      target.finish();
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[]{(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (name.isEmpty()) {
      console.out().write(bytes, offset, length);
      return;
    }
    try {
      FileChannel out = open();
      for (ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length); rest.hasRemaining();) {
        out.write(rest);
      }
    } catch (IOException | InvalidPathException e) {
      throw new IOException("the file '" + name + "' cannot be written: " + e.getMessage(), e);
    }
  }

  /** Completes the output and moves the file into place. It then survives a power failure. */
  public void finish() throws IOException {
    write(new byte[0], 0, 0);
    if (channel == null || file == null)
      return;
    try {
      if (temporary != null)
        channel.force(true);
      channel.close();
      if (temporary != null) {
        ShardFileGuard.requireReplaceable(file, temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        syncDirectoryOf(file);
      }
    } catch (IOException e) {
      throw new IOException("the file '" + name + "' cannot be written: " + e.getMessage(), e);
    }
    finished = true;
  }

  static void syncDirectoryOf(Path file) {
    try (FileChannel directory = FileChannel.open(file.resolveSibling("."))) {
      directory.force(true);
    } catch (IOException _) {
      // Write-only directories and some network file systems do not allow it.
    }
  }

  private FileChannel open() throws IOException {
    if (channel == null) {
      file = console.directory().resolve(name);
      requireTrustedLink(file);
      // Write directly to a device or pipe.
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        channel = FileChannel.open(file, Set.of(StandardOpenOption.WRITE));
      } else {
        file = followLinks(file);
        if (isExport)
          ShardFileGuard.requireNoShard(file);
        channel = createTemporary(file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID()));
      }
    }
    return channel;
  }

  /** The rename would replace the link and leave its file outdated. */
  private static Path followLinks(Path path) throws IOException {
    if (!Files.isSymbolicLink(path))
      return path;
    requireTrustedLink(path);
    if (!Files.exists(path))
      throw new IOException(path + " is a symbolic link to a missing file; name the file itself");
    // Such as /dev/stdout, when the shell appends it to a log.
    if (path.resolveSibling(".").toRealPath().startsWith("/proc"))
      throw new IOException(path + " is an open descriptor, whose file would be replaced; name the file itself");
    return followLinks(path.resolveSibling(Files.readSymbolicLink(path)));
  }

  private static void requireTrustedLink(Path path) throws IOException {
    if (!Files.isSymbolicLink(path))
      return;
    int owner = (int) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    if (owner != 0 && owner != Platform.CURRENT.userId())
      throw new IOException(path + " is another user's symbolic link; name the file itself");
  }

  /** Synchronized with the shutdown hook, which must not run between its registration and the file's creation. */
  private synchronized FileChannel createTemporary(Path path) throws IOException {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(this::discardOnExit));
    } catch (IllegalStateException e) {
      throw new IOException("the command was interrupted", e);
    }
    FileChannel created = FileChannel.open(path,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    temporary = path;
    return created;
  }

  private synchronized void discardOnExit() {
    try {
      if (temporary != null)
        Files.deleteIfExists(temporary);
    } catch (IOException _) {
      console.notice("cannot remove the temporary file " + temporary);
    }
  }

  @Override
  public void close() throws IOException {
    if (channel == null)
      return;
    channel.close();
    if (!finished && temporary != null)
      Files.deleteIfExists(temporary);
  }
}
