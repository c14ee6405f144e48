package io.spike.raft.marker;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class ReceivedFilesMarkerTest {

  public static RaftSettings settings(Path directory) {
    return RaftSettings.of(UUID.randomUUID(), "a", List.of(new Member("a", "127.0.0.1:1")), directory);
  }

  @Test
  void markerSurvivesRestartUntilErasureCoversLatestReceivedFiles(@TempDir Path directory) throws IOException {
    RaftSettings settings = settings(directory);
    ReceivedFilesTracker inheritance = new ReceivedFilesTracker(settings);
    assertThat(inheritance.lastTransferId()).isZero();
    inheritance.recordTransfer("a snapshot came");
    long first = inheritance.lastTransferId();
    inheritance.recordTransfer("another one came while the first was being erased");
    inheritance.markErased(first);
    assertThat(inheritance.lastTransferId()).isNotIn(0L, first);

    ReceivedFilesTracker restarted = new ReceivedFilesTracker(settings);
    assertThat(restarted.lastTransferId()).isNotZero();
    restarted.markErased(restarted.lastTransferId());
    assertThat(restarted.lastTransferId()).isZero();
    assertThat(new ReceivedFilesTracker(settings).lastTransferId()).isZero();
  }
}
