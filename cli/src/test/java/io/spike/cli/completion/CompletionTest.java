package io.spike.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.CommandTree;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionTest {

  private final List<CompletionNode> nodes = CompletionNode.of(CommandTree.whole());

  @TempDir
  private Path directory;

  private static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(output).isZero();
    return output;
  }

  private Path script(String text) throws IOException {
    return Files.writeString(directory.resolve("script"), text);
  }

  private static void requireShell(String shell) {
    boolean found = List.of("/bin/", "/usr/bin/", "/usr/local/bin/").stream()
        .anyMatch(folder -> Files.isExecutable(Path.of(folder + shell)));
    Prerequisites.require(found, shell);
  }

  @Test
  void bashScriptHasValidSyntax() throws Exception {
    assertThat(run("bash", "-n", script(BashScript.of(nodes)).toString())).isEmpty();
  }

  @ParameterizedTest(name = "spike {0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      ''                    | secret access policy auth cipher audit incident tenant tenancy mount config operator context init login logout whoami apply export run watch why status ui bootstrap completion version dev nexus keeper sync rotator
      se                    | secret
      secret ''             | put patch get list search diff rollback copy move delete undelete destroy rotate rotation metadata
      secret un             | undelete
      secret metadata ''    | get put
      secret get -f ''      | human json yaml env dotenv docker-env compose properties
      secret get -f j       | json
      secret get a --f      | --format
      secret delete a -     | -r --recursive --dry-run --yes -v --versions --all --cas --addr --context --timeout --request-id -h --help
      secret get -v ''      | ``
      operator r            | rotate raft
      operator shards ''    | export submit
      operator recover --d  | --dir
      secret get a --o      | --output
      completion ''         | bash zsh fish
      """)
  void bashCompletesCommandsFlagsAndValues(String words, String expected) throws Exception {
    String body = BashScript.of(nodes) + """
        COMP_WORDS=(spike %s)
        COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        _spike
        echo "${COMPREPLY[*]}"
        """.formatted(words);
    assertThat(run("bash", script(body).toString()).strip()).isEqualTo(expected);
  }

  @Test
  void zshScriptHasValidSyntax() throws Exception {
    requireShell("zsh");
    assertThat(run("zsh", "-n", script(ZshScript.of(nodes)).toString())).isEmpty();
  }

  @Test
  void fishScriptHasValidSyntax() throws Exception {
    requireShell("fish");
    assertThat(run("fish", "--no-execute", script(FishScript.of(nodes)).toString())).isEmpty();
  }

  @Test
  void everyScriptListsCommands() {
    for (String script : List.of(BashScript.of(nodes), ZshScript.of(nodes), FishScript.of(nodes))) {
      assertThat(script).contains("secret metadata get", "undelete", "bootstrap", "json");
    }
  }
}
