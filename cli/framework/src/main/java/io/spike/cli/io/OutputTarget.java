package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A command's output: standard output, or a file. A file is written under a temporary name and renamed when complete.
 * A new file is for its owner only; a replacement gets the {@link FileAccess} of the existing one.
 */
public final class OutputTarget extends OutputStream {

  private enum Content {
    VALUES, TOGETHER, EXPORT, PRIVATE
  }

  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  private final String name;
  private final Console console;
  private final Content content;
  private @Nullable Path file;
  private @Nullable Path temporary;
  private @Nullable FileChannel channel;
  private @Nullable FileAccess access;

  private OutputTarget(String name, Console console, Content content) {
    this.name = name;
    this.console = console;
    this.content = content;
  }

  /** Whether the name is empty or {@code -}. */
  public static boolean isStandardOutput(String name) {
    return name.isEmpty() || name.equals("-");
  }

  /** For binary output, which would garble a terminal and be lost. */
  public static void requireNoTerminal(String name, Console console) throws CommandException {
    if (isStandardOutput(name) && console.isStdoutTerminal())
      throw CommandException.usage("the output is binary; use -o FILE, or redirect standard output.");
  }

  /** The named file, or {@linkplain #isStandardOutput standard output}. */
  public static OutputTarget of(String name, Console console) {
    return new OutputTarget(name, console, Content.VALUES);
  }

  /** Like {@link #of}, for output that has no secret's value. It refuses a file with shards before anything is written. */
  public static OutputTarget forExport(String name, Console console) {
    return new OutputTarget(name, console, Content.EXPORT);
  }

  /** Writes {@code bytes} as the whole content of the named file, or to standard output. */
  public static void writeAll(String name, Console console, byte[] bytes) throws CommandException {
    write(Map.of(name, bytes), console, Content.VALUES);
  }

  /** Like {@link #writeAll}, with the check of {@link #forExport}. */
  public static void writeExport(String name, Console console, byte[] bytes) throws CommandException {
    write(Map.of(name, bytes), console, Content.EXPORT);
  }

  /** Like {@link #writeAll}, for the CLI's own files, which are for this user only even if the existing file was not. */
  public static void writePrivate(String name, Console console, byte[] bytes) throws CommandException {
    write(Map.of(name, bytes), console, Content.PRIVATE);
  }

  /** Writes several regular files, by name. None is replaced until all are on disk; they are then renamed in the map's order. */
  public static void writeTogether(Map<String, byte[]> files, Console console) throws CommandException {
    write(files, console, Content.TOGETHER);
  }

  private static void write(Map<String, byte[]> files, Console console, Content content) throws CommandException {
    List<OutputTarget> targets = new ArrayList<>();
    Set<Path> destinations = new HashSet<>();
    try {
      for (Map.Entry<String, byte[]> entry : files.entrySet()) {
        OutputTarget target = new OutputTarget(entry.getKey(), console, content);
        targets.add(target);
        target.write(entry.getValue());
        if (target.temporary != null && !destinations.add(target.file))
          throw new IOException("the file '" + target.name + "' is named twice");
      }
      finish(targets);
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    } finally {
      targets.forEach(OutputTarget::close);
    }
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[]{(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (isStandardOutput(name)) {
      console.out().write(bytes, offset, length);
      return;
    }
    try {
      FileChannel out = open();
      for (ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length); rest.hasRemaining();) {
        out.write(rest);
      }
    } catch (IOException | InvalidPathException e) {
      throw failure(e);
    }
  }

  /** Completes the output and moves the file into place. It then survives a power failure. */
  public void finish() throws IOException {
    write(new byte[0], 0, 0);
    finish(List.of(this));
  }

  private static void finish(List<OutputTarget> targets) throws IOException {
    for (OutputTarget target : targets) {
      target.stage();
    }
    synchronized (TemporaryFiles.EXIT_LOCK) {
      for (OutputTarget target : targets) {
        target.rename();
      }
    }
    targets.forEach(OutputTarget::confirm);
  }

  private void stage() throws IOException {
    if (channel == null || file == null)
      return;
    try {
      if (temporary != null) {
        ShardFileGuard.requireReplaceable(file, temporary);
        if (access != null)
          access.applyTo(FileAccess.pin(temporary));
        channel.force(true);
      }
      channel.close();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private void rename() throws IOException {
    try {
      if (temporary != null && file != null)
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private void confirm() {
    if (temporary != null && file != null)
      syncDirectoryOf(file);
    if (access != null && access.isOpenToEveryone())
      console.notice("the file '%s' was open to everyone; now only its owner%s access (mode %03o)"
          .formatted(name, access.grantsGroupAccess() ? " and group have" : " has", access.keptMode()));
  }

  static void syncDirectoryOf(Path file) {
    try (FileChannel directory = FileChannel.open(file.resolveSibling("."))) {
      directory.force(true);
    } catch (IOException _) {
      // Write-only directories and some network file systems do not allow it.
    }
  }

  private FileChannel open() throws IOException {
    if (channel != null)
      return channel;
    file = console.directory().resolve(name);
    boolean isLink = Files.isSymbolicLink(file);
    FileAccess.requireTrustedLink(file);
    // Write directly to a device or pipe.
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      if (content == Content.TOGETHER)
        throw new IOException("it is not a regular file");
      // It may have become a link since the check.
      channel = FileChannel.open(FileAccess.of(file).file(),
          isLink ? Set.of(StandardOpenOption.WRITE) : Set.of(StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
      return channel;
    }
    file = followLinks(file);
    file = file.resolveSibling(".").toRealPath().resolve(file.getFileName());
    if (content == Content.EXPORT)
      ShardFileGuard.requireNoShard(file);
    if (Files.exists(file)) {
      requireNoMountPoint(file);
      access = content == Content.PRIVATE ? null : FileAccess.of(file);
    }
    TemporaryFiles.removeAbandoned(file);
    Path staged = TemporaryFiles.nameFor(file);
    channel = TemporaryFiles.create(staged);
    temporary = staged;
    return channel;
  }

  /** The rename would replace the link and leave its file outdated. */
  private static Path followLinks(Path path) throws IOException {
    if (!Files.isSymbolicLink(path))
      return path;
    FileAccess.requireTrustedLink(path);
    if (!Files.exists(path))
      throw new IOException(path + " is a symbolic link to a missing file; name the file itself");
    // Such as /dev/stdout, when the shell appends it to a log.
    if (path.resolveSibling(".").toRealPath().startsWith("/proc"))
      throw new IOException(path + " is an open descriptor, whose file would be replaced; name the file itself");
    return followLinks(path.resolveSibling(Files.readSymbolicLink(path)));
  }

  /** The rename would fail too, but possibly after other files were replaced. */
  private static void requireNoMountPoint(Path file) throws IOException {
    if (!Files.isReadable(MOUNTS))
      return;
    String escaped = file.toString().replace("\\", "\\134").replace(" ", "\\040");
    if (new String(Files.readAllBytes(MOUNTS), UTF_8).lines().anyMatch(line -> line.split(" ", -1)[4].equals(escaped)))
      throw new IOException("it is mounted as a single file, which cannot be replaced atomically; "
          + "mount its directory instead");
  }

  /** The JDK's messages name the temporary file, and often no cause. */
  private IOException failure(Exception e) {
    String cause = switch (e) {
      case NoSuchFileException _ when temporary == null -> "its directory does not exist; create it first";
      case NoSuchFileException _ -> "another process removed its temporary file; try again";
      case AccessDeniedException _ -> "permission denied; run this as a user who can write to it and to its directory";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> e.getMessage();
    };
    return new IOException("the file '" + name + "' cannot be written: " + cause, e);
  }

  /** Discards the file unless it was finished. */
  @Override
  public void close() {
    try (FileChannel _ = channel) {
      if (temporary != null)
        TemporaryFiles.remove(temporary);
    } catch (IOException _) {
      console.notice("cannot remove the temporary file " + temporary);
    }
  }
}
