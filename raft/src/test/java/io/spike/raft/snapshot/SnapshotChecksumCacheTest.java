package io.spike.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotChecksumCacheTest {

  private final ChecksumCache checksums = new ChecksumCache();

  private static Path write(Path file, String content) throws IOException {
    Files.writeString(file, content);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
  }

  @Test
  void sstFileSharedBySnapshotsIsChecksummedOnce(@TempDir Path directory) throws IOException {
    Path table = write(directory.resolve("000007.sst"), "rows");
    int sum = checksums.of(table);
    // RocksDB never does this; it shows whether the file was read.
    write(table, "ROWS");
    for (int snapshot = 0; snapshot < 2; snapshot++) {
      checksums.nextSnapshot();
      assertThat(checksums.of(Files.createLink(directory.resolve(snapshot + ".sst"), table))).isEqualTo(sum);
    }
    checksums.nextSnapshot();
    checksums.nextSnapshot();
    assertThat(checksums.of(table)).as("evicted with the last snapshot that had it").isEqualTo(Manifest.crc(table))
        .isNotEqualTo(sum);
  }

  @Test
  void replacedSstFileAndMutableFileAreChecksummedAgain(@TempDir Path directory) throws IOException {
    Path table = write(directory.resolve("000007.sst"), "rows");
    Path current = write(directory.resolve("CURRENT"), "MANIFEST-1");
    int sum = checksums.of(table);
    int changing = checksums.of(current);
    checksums.nextSnapshot();
    Files.move(table, directory.resolve("older"));
    assertThat(checksums.of(write(table, "ROWS"))).isNotEqualTo(sum);
    assertThat(checksums.of(write(current, "MANIFEST-2"))).isNotEqualTo(changing);
  }
}
