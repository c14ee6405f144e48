package io.spike.dev;

import io.spike.api.platform.Platform;
import io.spike.cli.context.DevFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a development cluster, locked while open and readable only by its owner.
 *
 * <p>A non-empty directory without {@link ClusterLayout#FILE} is rejected, so that a typo or {@code --fresh} cannot destroy
 * unrelated files.
 */
final class DevDirectory implements AutoCloseable {

  private static final String LOCK = "lock";
  /** The JDK's limit on a Unix socket path on Linux and on macOS, minus our longest socket name. */
  private static final int MAX_SOCKET_PARENT = (Platform.CURRENT.isLinux() ? 106 : 102) - "/workload.sock".length();

  private final Path root;
  private final FileChannel lockFile;
  private @Nullable Path socketDirectory;

  private DevDirectory(Path root, FileChannel lockFile) {
    this.root = root;
    this.lockFile = lockFile;
  }

  /** Creates, validates and locks the directory; {@code fresh} deletes an existing cluster. */
  static DevDirectory open(Path directory, boolean fresh) throws IOException, DevException {
    Path root = directory.toAbsolutePath().normalize();
    if (Files.exists(root) && !Files.isDirectory(root))
      throw new DevException(root + " is not a directory");
    if (Files.isDirectory(root) && !isClusterDirectory(root) && !isEmpty(root)) {
      throw new DevException(root + " is not empty and is not a development cluster's data directory (it has no "
          + ClusterLayout.FILE + "); choose another directory with --data-dir");
    }
    Files.createDirectories(root);
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    FileChannel lockFile = lock(root);
    if (fresh)
      wipe(root);
    return new DevDirectory(root, lockFile);
  }

  /** Whether an earlier run saved a layout here. */
  boolean hasCluster() {
    return isClusterDirectory(root);
  }

  /** The absolute path. */
  Path root() {
    return root;
  }

  Path devFile() {
    return root.resolve(DevFile.NAME);
  }

  /** The CA certificates, for other clients. */
  Path caBundleFile() {
    return root.resolve("ca.pem");
  }

  Path dataOf(String name) {
    return root.resolve(name);
  }

  Path logOf(String name) {
    return logs().resolve(name + ".log");
  }

  /** A process's audit stream, one JSON line per request. */
  Path auditOf(String name) {
    return logs().resolve(name + ".audit.jsonl");
  }

  Path logs() {
    return root.resolve("logs");
  }

  /** The shards that unseal a restarted development cluster. */
  Path shardFile() {
    return root.resolve("dev-recovery");
  }

  /** A socket path; under {@code /tmp} if it would exceed the kernel's length limit. */
  Path socket(String name) throws IOException {
    if (root.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PARENT)
      return root.resolve(name);
    if (socketDirectory == null)
      socketDirectory = Files.createTempDirectory("spike-dev-");
    return socketDirectory.resolve(name);
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    if (socketDirectory != null)
      Trees.delete(socketDirectory);
    lockFile.close();
  }

  static boolean isClusterDirectory(Path root) {
    return Files.isRegularFile(root.resolve(ClusterLayout.FILE));
  }

  private static boolean isEmpty(Path root) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      return files.allMatch(file -> file.endsWith(LOCK));
    }
  }

  private static FileChannel lock(Path root) throws IOException, DevException {
    FileChannel channel = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = channel.tryLock();
    if (lock == null) {
      channel.close();
      throw new DevException("another 'spike dev' is already running in " + root);
    }
    return channel;
  }

  /** Deletes the marker file last, so that an interrupted wipe can be repeated. */
  private static void wipe(Path root) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      for (Path file : files.filter(each -> !each.endsWith(LOCK) && !each.endsWith(ClusterLayout.FILE)).toList()) {
        Trees.delete(file);
      }
    }
    Files.deleteIfExists(root.resolve(ClusterLayout.FILE));
  }
}
