package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.CommandTree;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** In this module because only its class path has the whole command tree, including {@code spike dev}. */
class CliReferenceTest {

  private static final Path PAGE = Path.of("../../docs/reference/cli.md");

  @Test
  void referenceIsUpToDate() throws IOException {
    String generated = CliReference.of(CommandTree.whole());
    if (System.getProperty("spike.regenerate") != null)
      Files.writeString(PAGE, generated);

    assertThat(generated).contains("\n### spike dev ps\n");
    assertThat(PAGE)
        .as("docs/reference/cli.md is stale; regenerate it with: mvn -pl cli/dev -am test -Dtest=CliReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dspike.regenerate")
        .hasContent(generated);
  }

  @Test
  void helpIsEscapedAndExamplesBecomeCode() {
    Command status = Command.named("status", "<a>", "Show <a>.", "Matches *.", "\nExamples:\n  spike status a")
        .with(Flag.value("A|B", "a | b", "--kind")).with(Flag.value("URL", "node address", "--addr"));

    assertThat(CliReference.of(Command.named("spike", "", "Top.").with(status))).containsOnlyOnce("node address")
        .endsWith("""
            ## spike status

            Show \\<a>.

            ```text
            spike status <a> [flags]
            ```

            Matches \\*.

            | Flag | Description |
            |---|---|
            | `--kind A\\|B` | a \\| b |

            [Global flags](#global-flags): `--addr`.

            Examples:

            ```sh
            spike status a
            ```
            """);
  }
}
