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

public class InheritanceTest {

  public static RaftSettings settings(Path directory) {
    return RaftSettings.of(UUID.randomUUID(), "a", List.of(new Member("a", "127.0.0.1:1")), directory);
  }

  @Test
  void markerSurvivesRestartUntilErasureCoversLatestReceivedFiles(@TempDir Path directory) throws IOException {
    RaftSettings settings = settings(directory);
    Inheritance inheritance = new Inheritance(settings);
    assertThat(inheritance.newest()).isZero();
    inheritance.begin("a snapshot came");
    long first = inheritance.newest();
    inheritance.begin("another one came while the first was being erased");
    inheritance.erased(first);
    assertThat(inheritance.newest()).isNotIn(0L, first);

    Inheritance restarted = new Inheritance(settings);
    assertThat(restarted.newest()).isNotZero();
    restarted.erased(restarted.newest());
    assertThat(restarted.newest()).isZero();
    assertThat(new Inheritance(settings).newest()).isZero();
  }
}
