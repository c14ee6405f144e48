package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * A line of Linux's {@code mountinfo} file.
 *
 * @param device {@code MAJOR:MINOR}, which bind mounts and Btrfs subvolumes share with their file system
 */
record Mount(String device, String point, String type, String source) {

  static final Path FSTAB = Path.of("/etc/fstab");

  /** Throws if {@code fstab} expects a file system at or above the directory, and the one below it shows instead. */
  static void requireMounted(Path fstab, Path directory) throws IOException {
    if (!Files.isReadable(fstab)) {
      return;
    }
    String real = directory.toRealPath() + "/";
    for (String line : readLines(fstab).map(String::strip).toList()) {
      List<String> fields = List.of(line.split("\\s+", -1));
      // A bind mount can have the device of its parent.
      if (line.startsWith("#") || fields.size() < 4 || fields.get(3).matches("(.*,)?r?bind(,.*)?")) {
        continue;
      }
      String point = unescape(fields.get(1)).replaceAll("/+$", "");
      // Not mountinfo: systemd's sandbox and containers bind the empty mount point itself. The dot triggers an automount.
      // A deeper mount can serve the directory although this one is missing.
      if (!point.isEmpty() && real.startsWith(point + "/") && hasSameDevice(Path.of(point, "."), Path.of(point, ".."))
          && hasSameDevice(Path.of(real, "."), Path.of(point, "."))) {
        throw new IOException(point + " is in " + fstab + ", but is not mounted");
      }
    }
  }

  private static boolean hasSameDevice(Path first, Path second) throws IOException {
    return Files.getAttribute(first, "unix:dev").equals(Files.getAttribute(second, "unix:dev"));
  }

  /**
   * The mount that has {@code realPath}.
   *
   * @param device that of the path; it distinguishes the mount from those that it hides
   */
  static Optional<Mount> find(Path mountInfo, Path realPath, String device) throws IOException {
    return readLines(mountInfo).map(Mount::parse)
        .filter(mount -> mount.point.equals("/") || (realPath + "/").startsWith(mount.point + "/")).toList().reversed()
        .stream().reduce(BinaryOperator.maxBy(Comparator.comparing((Mount mount) -> mount.device.equals(device))
            .thenComparingInt(mount -> mount.point.length())));
  }

  /** Decodes leniently, because any mount's path can have any bytes. */
  private static Stream<String> readLines(Path file) throws IOException {
    return UTF_8.decode(ByteBuffer.wrap(Files.readAllBytes(file))).toString().lines();
  }

  private static String unescape(String path) {
    return path.replace("\\040", " ").replace("\\011", "\t").replace("\\012", "\n").replace("\\134", "\\");
  }

  private static Mount parse(String line) {
    List<String> fields = List.of(line.split(" ", -1));
    int separator = fields.indexOf("-");
    return new Mount(fields.get(2), unescape(fields.get(4)), fields.get(separator + 1), fields.get(separator + 2));
  }
}
