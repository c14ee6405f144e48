package io.spike.nexus.backupservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.backup.BackupName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerBackupsTest {

  private final PeerBackups peers = new PeerBackups(2, Duration.ofMinutes(1));

  private static BackupName backup(int sequence) {
    return BackupName.parse("0a.5f-20260101T000000Z-1." + sequence + ".backup").orElseThrow();
  }

  /** The peer's newest backup has the sequence 5. */
  private List<String> compareAt(Duration time, int... listed) {
    return peers.findDiffering(Map.of("b", backup(5)), IntStream.of(listed).mapToObj(PeerBackupsTest::backup).toList(),
        time.toNanos());
  }

  @Test
  void olderBackupMustBeListedUnlessRetentionDeletedIt() {
    assertThat(compareAt(Duration.ZERO, 6, 5)).isEmpty();
    assertThat(compareAt(Duration.ZERO, 7, 6)).isEmpty();
    assertThat(compareAt(Duration.ZERO, 6, 4)).containsExactly("b");
  }

  @Test
  void newerBackupMustAppearWithinCacheTime() {
    assertThat(compareAt(Duration.ZERO, 4)).isEmpty();
    assertThat(compareAt(Duration.ofMinutes(1), 4)).containsExactly("b");
    assertThat(compareAt(Duration.ofMinutes(2), 5, 4)).isEmpty();
    assertThat(compareAt(Duration.ofMinutes(3), 4)).isEmpty();
  }
}
