package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's quick start and incident. The cluster is not shared, because rotation debt covers all secrets. */
@Tag("nightly")
class ReadmeIncidentIT {

  /** The columns LAST and GRANT, which differ in every run. */
  private static final String TIME_OR_POSITION = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|(?<=  )1\\.\\d+ *";

  @Test
  void commandsPrintDocumentedOutput(@TempDir Path home) throws Exception {
    String readme = Files.readString(Spike.root().resolve("README.md"));
    String afterClusterStart = readme.substring(readme.indexOf("In a second shell"));
    ShellTranscript transcript = ShellTranscript.parse(afterClusterStart.replaceAll(TIME_OR_POSITION, "..."));
    assertThat(transcript.steps()).hasSizeGreaterThan(15);
    try (ProcessCluster _ = ProcessCluster.start(home.resolve(".spike"), "--nodes", "1", "--keepers", "1")) {
      transcript.assertOutputIn(home);
    }
  }
}
