package io.spike.raft.recovery;

import io.spike.raft.marker.MarkerFile;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.peer.PeerName;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's Raft directory, locked while this object is open. The file {@code owner} names the group, the node and,
 * after a replacement, its generation, so that another cluster's directory, or another node's vote, is never mistaken
 * for ours.
 *
 * <p>Layout: {@code owner}, {@code lock}, any {@link MarkerFile}s, and per group {@code <uuid>/current} (Ratis' log and
 * vote), {@code <uuid>/sm} (only snapshots) and {@code <uuid>/tmp} (emptied at start).
 */
public final class NodeDirectory implements AutoCloseable {

  private static final String GENERATION_PREFIX = "generation ";

  private final RaftSettings settings;
  private final Path group;
  private final FileChannel lockFile;
  private final FileLock lock;

  private NodeDirectory(RaftSettings settings, Path group, FileChannel lockFile, FileLock lock) {
    this.settings = settings;
    this.group = group;
    this.lockFile = lockFile;
    this.lock = lock;
  }

  /** Creates or opens, and locks; throws {@link IOException} with one sentence that names the directory. */
  public static NodeDirectory open(RaftSettings settings) throws IOException {
    Path root = settings.directory();
    Files.createDirectories(root);
    FileChannel lockFile = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = tryLock(lockFile);
      if (lock == null) {
        throw new IOException("Raft directory " + root + " is in use by another process");
      }
      claim(settings);
      Path group = root.resolve(settings.groupId().toString());
      FileTrees.delete(group.resolve("tmp"));
      Files.createDirectories(group.resolve("tmp"));
      return new NodeDirectory(settings, group, lockFile, lock);
    } catch (IOException | RuntimeException e) {
      lockFile.close();
      throw e;
    }
  }

  private static @Nullable FileLock tryLock(FileChannel lockFile) throws IOException {
    try {
      return lockFile.tryLock();
    } catch (OverlappingFileLockException _) {
      // Another node in this same process.
      return null;
    }
  }

  /** Whether the directory is already ours; throws if it has another owner. */
  public static boolean checkOwner(RaftSettings settings) throws IOException {
    Path root = settings.directory();
    Path owner = root.resolve("owner");
    if (!Files.exists(owner)) {
      return false;
    }
    List<String> found = Files.readAllLines(owner);
    List<String> expectedLines = ownerLines(settings, 0);
    if (found.size() < expectedLines.size() || !found.subList(0, expectedLines.size()).equals(expectedLines)) {
      throw new IOException("Raft directory " + root + " belongs to " + String.join(", ", found) + ", not to "
          + String.join(", ", expectedLines));
    }
    return true;
  }

  private static List<String> ownerLines(RaftSettings settings, int generation) {
    List<String> lines = new ArrayList<>(List.of("group " + settings.groupId(), "node " + settings.self()));
    if (generation > 0) {
      lines.add(GENERATION_PREFIX + generation);
    }
    return lines;
  }

  /** The Raft identity stored in this directory. */
  public PeerName self() throws IOException {
    Path owner = settings.directory().resolve("owner");
    List<String> lines = Files.readAllLines(owner);
    try {
      return lines.size() < 3
          ? new PeerName(settings.self(), 0)
          : new PeerName(settings.self(), Integer.parseInt(lines.get(2).substring(GENERATION_PREFIX.length())));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(
          "file " + owner + " must end with a generation number, but ends with '" + lines.get(2) + "'", e);
    }
  }

  /** Durably changes the Raft identity stored in this directory. */
  public void saveIdentity(PeerName next) throws IOException {
    writeOwnerFile(settings, next.generation());
  }

  private static void writeOwnerFile(RaftSettings settings, int generation) throws IOException {
    String lines = String.join("\n", ownerLines(settings, generation)) + "\n";
    FileTrees.write(settings.directory().resolve("owner"), lines.getBytes(StandardCharsets.UTF_8));
  }

  private static void claim(RaftSettings settings) throws IOException {
    if (checkOwner(settings)) {
      return;
    }
    Path root = settings.directory();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, Files::isDirectory)) {
      for (Path entry : entries) {
        throw new IOException("Raft directory " + root + " contains directory " + entry.getFileName()
            + " but no 'owner' file to identify its node");
      }
    }
    writeOwnerFile(settings, 0);
  }

  /** All of the group's files, which a replaced node discards. */
  public Path group() {
    return group;
  }

  /** Ratis' log segments, {@code raft-meta} (term and vote) and {@code raft-meta.conf}. */
  public Path log() {
    return group.resolve("current");
  }

  /** Holds only snapshots. */
  public Path snapshots() {
    return group.resolve("sm");
  }

  /** Scratch space on the same file system. */
  public Path temporary() {
    return group.resolve("tmp");
  }

  /** Unlocks. */
  @Override
  public void close() throws IOException {
    lock.release();
    lockFile.close();
  }
}
