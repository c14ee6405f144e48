package io.spike.nexus.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.journal.JournalMarkers.LossCause;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditJournalCrashDetectionTest {

  @TempDir
  Path directory;

  @Test
  void cleanShutdownOrProcessKillIsNotReportedAsRecordLoss() throws IOException {
    JournalMarkers.open(directory, "boot-1").close();
    assertThat(JournalMarkers.open(directory, "boot-2").findUnreportedCause()).isEmpty();
    assertThat(JournalMarkers.open(directory, "boot-2").findUnreportedCause()).isEmpty();
  }

  @Test
  void machineCrashStaysReportedAcrossRestartsUntilCleared() throws IOException {
    JournalMarkers.open(directory, "boot-1");
    JournalMarkers.open(directory, "boot-2").close();

    try (JournalMarkers markers = JournalMarkers.open(directory, "boot-2")) {
      assertThat(markers.findUnreportedCause()).contains(LossCause.MACHINE_CRASHED);
      markers.clear(LossCause.MACHINE_CRASHED);
      assertThat(markers.findUnreportedCause()).isEmpty();
    }
  }
}
