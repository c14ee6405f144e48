package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's quick start and incident. The cluster is not shared, because the incident must be its first. */
@Tag("packaging")
@Tag("readme")
class ReadmeIncidentIT {

  /** They differ in every run. */
  private static final String ITEM_ID = "(?m)(?<=^  )[0-9a-f]{12}(?=  )";

  @Test
  void commandsPrintDocumentedOutput(@TempDir Path home) throws Exception {
    String readme = Files.readString(Spike.root().resolve("README.md"));
    String afterClusterStart = readme.substring(readme.indexOf("In a second shell"));
    ShellTranscript transcript = ShellTranscript.parse(afterClusterStart.replaceAll(ITEM_ID, "..."));
    assertThat(transcript.steps()).hasSizeGreaterThan(15);
    try (ProcessCluster _ = ProcessCluster.start(home.resolve(".spike"), "--nodes", "1", "--keepers", "1")) {
      transcript.assertOutputIn(home);
    }
  }
}
