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

/**
 * A line of Linux's {@code mountinfo} file.
 *
 * @param device {@code MAJOR:MINOR}, which bind mounts and Btrfs subvolumes share with their file system
 */
record Mount(String device, String point, String type, String source) {

  /**
   * The mount that has {@code realPath}.
   *
   * @param device that of the path; it distinguishes the mount from those that it hides
   */
  static Optional<Mount> find(Path mountInfo, Path realPath, String device) throws IOException {
    // Decodes leniently, because any mount's path can have any bytes.
    return UTF_8.decode(ByteBuffer.wrap(Files.readAllBytes(mountInfo))).toString().lines().map(Mount::parse)
        .filter(mount -> mount.point.equals("/") || (realPath + "/").startsWith(mount.point + "/")).toList().reversed()
        .stream().reduce(BinaryOperator.maxBy(Comparator.comparing((Mount mount) -> mount.device.equals(device))
            .thenComparingInt(mount -> mount.point.length())));
  }

  private static Mount parse(String line) {
    List<String> fields = List.of(line.split(" ", -1));
    int separator = fields.indexOf("-");
    String point = fields.get(4).replace("\\040", " ").replace("\\011", "\t").replace("\\012", "\n")
        .replace("\\134", "\\");
    return new Mount(fields.get(2), point, fields.get(separator + 1), fields.get(separator + 2));
  }
}
