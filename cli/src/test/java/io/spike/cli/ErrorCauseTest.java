package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCauseTest {

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @ParameterizedTest
  @CsvSource(textBlock = """
      invalid-token,    reworded,                 Not logged in
      explained-denial, reworded,                 reworded
      explained-denial, permission denied: why,   Unauthorized access: why
      other,            invalid token,            spike why
      of-later-release, permission denied: why,   spike why
      """)
  void causeDecidesInsteadOfMessage(String cause, String message, String expected) {
    nexus.respond("/v1/store/secrets?action=get", 401, "{'data':null,'err':'access_unauthorized'}", Headers.CAUSE,
        cause,
        Headers.MESSAGE, message);
    assertThat(shell.run("secret get a").err()).contains(expected);
  }

  @Test
  void errorHidesMisplacedShard() {
    assertThat(shell.run("watch --from spike:1:" + "ab".repeat(32)).err()).contains("spike:1:<hidden>")
        .doesNotContain("abab");
  }

  @Test
  void resultFileDoesNotReplaceShard(@TempDir Path directory) throws Exception {
    String shard = "spike:1:" + "ab".repeat(32);
    Path file = Files.writeString(directory.resolve("shard"), shard);
    shell.environment.put("SPIKE_RESULT_FILE", file.toString());

    assertThat(shell.run("version").err()).contains("SPIKE_RESULT_FILE", "it holds a recovery shard");
    assertThat(file).hasContent(shard);
  }

  @Test
  void unwritableResultFileIsRejected(@TempDir Path directory) {
    shell.environment.put("SPIKE_RESULT_FILE", directory.toString());
    assertThat(shell.run("secret get a").err()).startsWith("Error: cannot write SPIKE_RESULT_FILE");
  }
}
