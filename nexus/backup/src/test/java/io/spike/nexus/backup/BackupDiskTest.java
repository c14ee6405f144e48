package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupDiskTest {

  private static final String MOUNTS = """
      1 0 0:40 / / rw - overlay overlay rw
      2 1 8:1 /spike /data rw shared:1 - ext4 /dev/sda1 rw
      3 1 8:1 /other /bind rw - ext4 /dev/sda1 rw
      4 1 8:2 / /partition rw - xfs /dev/sda2 rw
      5 1 253:0 / /lvm rw - ext4 /dev/mapper/vg-lv rw
      6 1 0:41 /sub /btrfs rw - btrfs /dev/mapper/vg-lv rw
      7 2 8:16 / /data/second\\040disk rw - ext4 /dev/sdb rw
      8 1 0:42 / /nfs rw - nfs4 server:/backups rw
      9 1 8:16 / /memory/hidden rw - ext4 /dev/sdb rw
      10 1 0:43 / /memory rw - tmpfs tmpfs rw
      """;

  @TempDir
  private Path directory;

  private Path addDevice(String path, String number) throws IOException {
    Path device = Files.createDirectories(directory.resolve("devices/" + path));
    if (path.contains("/")) {
      Files.createFile(device.resolve("partition"));
    }
    Files.createSymbolicLink(Files.createDirectories(directory.resolve("dev/block")).resolve(number), device);
    return Files.createSymbolicLink(
        Files.createDirectories(directory.resolve("class/block")).resolve(device.getFileName()), device);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      /bind,               8:1,   .*same file system.*
      /partition,          8:2,   .*same disk.*sda.
      /lvm/spike,          253:0, .*same disk.*sda.
      /btrfs,              0:99,  .*same disk.*sda.
      /memory/hidden,      0:43,  .*in memory.*
      /nfs2,               0:40,  .*not on a volume
      /data/second disk/a, 8:16,  safe
      /nfs,                0:42,  safe
      """)
  void followsMountsToDisks(Path target, String device, String expected) throws IOException {
    addDevice("sda/sda1", "8:1");
    addDevice("sda/sda2", "8:2");
    addDevice("sdb", "8:16");
    Path volume = addDevice("dm-0", "253:0");
    Files.createSymbolicLink(Files.createDirectory(volume.resolve("slaves")).resolve("sda3"),
        addDevice("sda/sda3", "8:3"));
    Files.writeString(Files.createDirectory(volume.resolve("dm")).resolve("name"), "vg-lv\n");
    Path mounts = Files.writeString(directory.resolve("mountinfo"), MOUNTS);

    assertThat(new BackupDisk(directory).compare(Mount.find(mounts, target, device).orElseThrow(),
        Mount.find(mounts, Path.of("/data/nexus"), "8:1").orElseThrow()).orElse("safe")).matches(expected);
  }

  @Test
  void directoryBelowMissingMountIsOnDataDisk() throws IOException {
    Path target = directory.resolve("mnt/backups");
    assertThat(BackupDisk.findRisk(target, directory))
        .contains(target + " is on the same file system as the data directory");
  }
}
