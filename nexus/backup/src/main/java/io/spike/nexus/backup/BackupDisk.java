package io.spike.nexus.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks whether a backup directory would outlast the data directory, as far as the kernel shows that. A loop device, a
 * network mount and a virtual disk each count as a disk of their own.
 */
public final class BackupDisk {

  private static final Path MOUNT_INFO = Path.of("/proc/self/mountinfo");
  private static final Set<String> MEMORY_TYPES = Set.of("tmpfs", "ramfs", "devtmpfs", "rootfs");
  private static final Set<String> OVERLAY_TYPES = Set.of("overlay", "fuse.fuse-overlayfs");

  private final Path sysfs;

  BackupDisk(Path sysfs) {
    this.sysfs = sysfs;
  }

  /**
   * Why the backups are not safe in {@code target}, as a clause. A path that does not exist counts as its nearest
   * ancestor. Blocks, until interrupted, while either file system hangs.
   */
  public static Optional<String> findRisk(Path target, Path dataDirectory) throws IOException {
    return MountCalls.call(() -> new BackupDisk(Path.of("/sys")).compare(mountOf(target), mountOf(dataDirectory)))
        .map(risk -> target + " " + risk);
  }

  private static Mount mountOf(Path path) throws IOException {
    Path existing = path.toAbsolutePath();
    while (Files.notExists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    // The dot triggers an automount.
    long number = (Long) Files.getAttribute(existing.resolve("."), "unix:dev");
    if (Files.notExists(MOUNT_INFO)) {
      return new Mount(Long.toString(number), "", "", "");
    }
    // As major(3) and minor(3).
    String device = ((number >> 8) & 0xfff) + ":" + ((number & 0xff) | ((number >> 12) & 0xfff00));
    return Mount.find(MOUNT_INFO, existing.toRealPath(), device).orElseGet(() -> new Mount(device, "", "", ""));
  }

  Optional<String> compare(Mount target, Mount data) throws IOException {
    if (target.device().equals(data.device())) {
      return Optional.of("is on the same file system as the data directory");
    }
    Set<String> disks = disksOf(target);
    if (MEMORY_TYPES.contains(target.type()) || disks.stream().anyMatch(disk -> disk.matches("z?ram\\d+"))) {
      return Optional.of("is in memory, and will be empty after a restart");
    }
    if (OVERLAY_TYPES.contains(target.type())) {
      return Optional.of("is in the container's own file system, not on a volume");
    }
    return disksOf(data).stream().filter(disks::contains).findFirst()
        .map(disk -> "is on the same disk as the data directory (" + disk + ")");
  }

  private Set<String> disksOf(Mount mount) throws IOException {
    if (mount.type().equals("zfs")) {
      return Set.of("ZFS pool " + mount.source().split("/", 2)[0]);
    }
    Set<String> disks = new TreeSet<>();
    Path numbered = sysfs.resolve("dev/block").resolve(mount.device());
    if (Files.exists(numbered)) {
      addDisks(numbered, disks);
    } else if (mount.source().startsWith("/dev/")) {
      // Btrfs has an anonymous device number, and a sandboxed service cannot look at the source itself.
      for (Path device : list(sysfs.resolve("class/block"))) {
        if (isNamed(device, mount.source())) {
          addDisks(device, disks);
        }
      }
    }
    return disks;
  }

  private static boolean isNamed(Path device, String source) throws IOException {
    Path mapperName = device.resolve("dm/name");
    return source.equals("/dev/" + device.getFileName())
        || (Files.exists(mapperName) && source.equals("/dev/mapper/" + Files.readString(mapperName).strip()));
  }

  /** Follows partitions, LVM, encryption and RAID down to whole disks. */
  private static void addDisks(Path link, Set<String> disks) throws IOException {
    Path device = link.toRealPath();
    Path whole = Files.exists(device.resolve("partition")) ? Objects.requireNonNull(device.getParent()) : device;
    List<Path> underlying = list(whole.resolve("slaves"));
    if (underlying.isEmpty()) {
      disks.add(String.valueOf(whole.getFileName()));
    }
    for (Path each : underlying) {
      addDisks(each, disks);
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
