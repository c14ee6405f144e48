package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellTranscriptTest {

  @ParameterizedTest
  @ValueSource(strings = {"$ echo Done\nOK", "$ echo OK; echo warning >&2\nOK", "$ true\nOK", "$ echo OK",
      "$ echo version 3\nversion 2", "$ echo id none\nid 8a47254ea7b9", "$ echo not OK\n...\nOK",
      "$ echo 0.4.1\n0.4.0"})
  void changedOutputFails(String block, @TempDir Path home) {
    assertThatThrownBy(() -> run(block, home)).hasMessageContaining("the page shows");
  }

  @ParameterizedTest
  @ValueSource(strings = {"$ false\n...", "$ false | cat", "$ false; true", "$ false && true",
      "$ false # exits with 10", "$ echo Error: no\nError: no"})
  void unexpectedStatusFails(String block, @TempDir Path home) {
    assertThatThrownBy(() -> run(block, home)).hasMessageContaining("it exited with");
  }

  @Test
  void documentedFailuresPass(@TempDir Path home) throws Exception {
    run("""
        $ echo Error: no; false
        Error: no
        $ (exit 10) # exits with 10
        $ (exit 5)
        $ echo $?
        5""", home);
  }

  @Test
  void variableValuesMatchAndReachLaterCommands(@TempDir Path home) throws Exception {
    run("""
        $ echo 0123456789ab 2030-05-06T07:08:09.123Z localhost:1 1.7 "$PWD/file" | tee file
        8a47254ea7b9 2027-01-02T03:04:05Z localhost:8200 1.42 /home/you/file
        $ grep -c '8a47254ea7b9 2027-01-02T03:04:05Z localhost:8200 1.42' /home/you/file
        1""", home);
  }

  @Test
  void commentsRepeatAndDetachCommands(@TempDir Path home) throws Exception {
    run("""
        $ echo $((++count))   # repeat until it is 2
        2
        $ sh -c 'echo ready; exec sleep 600'   # keeps running
        ready""", home);
  }

  @Test
  void blockThatCannotRunNeedsMark() {
    assertThatThrownBy(() -> ShellTranscript.parse("```sh\nhelm list\n```\n")).hasMessageContaining("helm list");
    assertThat(
        ShellTranscript.parse("<!-- Not run by the tests: needs Helm. -->\n\n```console\n$ helm list\n```\n").steps())
        .isEmpty();
  }

  @Test
  void guidesRunOrMarkEveryBlock() {
    assertThat(Stream.concat(Guide.IN_CI.stream(), Guide.NIGHTLY.stream()))
        .allSatisfy(guide -> assertThat(guide.transcript().steps()).isNotEmpty());
  }

  @Test
  void installPageRunsOrMarksEveryBlock() throws Exception {
    assertThat(ShellTranscript.parse(InstallPage.text()).steps()).isEqualTo(Stream.concat(
        InstallPage.ARCHIVE.transcript().steps().stream(), InstallPage.CLIENT_PACKAGE.transcript().steps().stream())
        .toList());
  }

  private static void run(String block, Path home) throws Exception {
    ShellTranscript.parse("```console\n" + block + "\n```\n").assertOutputIn(home, new StringBuilder());
  }
}
