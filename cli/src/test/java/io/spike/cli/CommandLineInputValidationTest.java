package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command-line input is honoured or rejected, never dropped. */
class CommandLineInputValidationTest {

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  @Test
  void repeatedVersionFlagsAreAllSent() throws Exception {
    nexus.respond("/v1/secrets/destroy", 200, "{'currentVersion':0}");
    assertThat(nexus.shell().run("secret destroy a -v 1 -v 2,3").out()).isEqualTo("OK\n");
    assertThat(nexus.requests).containsExactly(Routes.WHOAMI, "/v1/secrets/destroy {'path':'a','versions':[1,2,3]}");
  }

  @Test
  void flagGivenTwiceKeepsBothValuesOrIsRejected() throws CommandException {
    for (Command command : all(CommandTree.whole()).toList()) {
      for (Flag flag : command.flags()) {
        if (flag.label() == null)
          continue;
        String name = flag.names().getLast();
        String[] words = (command.relativePath() + " " + name + " a " + name + " b").split(" ");
        if (flag.repetition() == Flag.Repetition.SINGLE) {
          assertThat(flag.description()).as(command.path() + " " + name).doesNotContain("repeatable", "be repeated");
          assertThatThrownBy(() -> Parser.parse(CommandTree.whole(), words)).hasMessageContaining("more than once");
        } else {
          assertThat(Parser.parse(CommandTree.whole(), words).list(name)).containsExactly("a", "b");
        }
      }
    }
  }

  private static Stream<Command> all(Command command) {
    return Stream.concat(Stream.of(command),
        command.subcommands().stream().flatMap(CommandLineInputValidationTest::all));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      secret put a k=1 k=2                                  | the key 'k' is given more than once
      secret get a --env-names                              | --env-names requires -f env
      policy get a --name b                                 | specify different policies
      policy create --name a --tenant b                     | --tenant requires --template
      tenant create a --label k=1 --label k=2               | --label sets 'k' more than once
      tenant update a --limit secrets=1 --limit secrets=2   | --limit sets 'secrets' more than once
      tenant spire-entries a --as yaml --parent spiffe://a/b | --parent has no effect
      operator import --from https://a --mount kv           | --mount requires --from-vault
      operator import --from https://a --from-vault http://b | --from-vault cannot be used with --from
      --version status                                      | '--version' has no effect on 'spike status'
      """)
  void argumentThatWouldBeIgnoredIsRejectedBeforeConnecting(String command, String message) {
    Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
    Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void emptyKeyArgumentIsRejected() {
    assertThat(Shell.connectedTo(Shell.UNREACHABLE).run("secret", "get", "a", "").err()).contains("the key is empty");
  }

  @Test
  void jsonErrorsNameKeyOrLineButNoValue() {
    Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
    shell.input = "{\"k\": \"canary\", \"k\": \"other\"}".getBytes(UTF_8);
    assertThat(shell.run("secret put a -").err())
        .isEqualTo("Error: -: the key 'k' appears more than once with different values.\n");
    for (String broken : new String[]{"{\"a\": 1,\n\"k\": canary}", "{}\n{\"k\": \"canary\"}"}) {
      shell.input = broken.getBytes(UTF_8);
      assertThat(shell.run("secret put a -").err())
          .isEqualTo("Error: -, line 2: expected a JSON object of keys and values. "
              + "Check its quotes and commas, and remove comments and code fences.\n");
    }
  }
}
