package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.BuildVersion;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.Command;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {

  private final Shell shell = Shell.connectedTo(Shell.UNREACHABLE);

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      bogus                  | unknown command "bogus" for "spike"; run 'spike help' for usage.
      secret bogus           | unknown command "bogus" for "spike secret"; run 'spike help secret' for usage.
      secret metadata bogus  | unknown command "bogus" for "spike secret metadata"; run 'spike help secret metadata' for usage.
      get a                  | unknown command "get" for "spike"; did you mean 'spike secret get' or 'spike secret rotation get' or 'spike secret metadata get'?
      secret gte a           | unknown command "gte" for "spike secret"; did you mean 'spike secret get'?
      Status                 | unknown command "Status" for "spike"; did you mean 'spike status'?
      help bogus             | unknown command "bogus" for "spike"; run 'spike help' for usage.
      --bogus                | unknown flag '--bogus' for 'spike'; run 'spike help' for usage.
      secret get a --bogus=secret | unknown flag '--bogus' for 'spike secret get'; run 'spike help secret get' for usage.
      secret get a --bogus   | unknown flag '--bogus' for 'spike secret get'; run 'spike help secret get' for usage.
      secret get a -v        | flag '--version' of 'spike secret get' requires a value.
      status --addr          | flag '--addr' of 'spike status' requires a value.
      status extra           | unexpected argument 'extra' for 'spike status'.
      completion tcsh        | unknown shell 'tcsh'; use bash, zsh or fish.
      completion             | `'spike completion' expects bash|zsh|fish, but got 0 arguments.`
      """)
  void invalidArgumentsAreUsageErrors(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "--version"})
  void versionIsPrinted(String command) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.OK, "SPIKE v" + BuildVersion.CURRENT + "\n", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "help", ""})
  void topLevelHelpListsCommands(String command) {
    Result result = shell.run(command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(result.out()).contains("secret", "status", "bootstrap", "completion", "dev", "nexus", "keeper");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void allHelpFormsMatchWithoutConnecting() {
    String help = shell.run("help secret get").out();
    assertThat(shell.run("secret get --help").out()).isEqualTo(help);
    assertThat(shell.run("secret get a -h").out()).isEqualTo(help);
    assertThat(shell.run("secret").out()).isEqualTo(shell.run("help secret").out());
    assertThat(shell.connections).hasValue(0);
  }

  /** A command is looked up by the name in its table, and listed by the name that it declares. */
  @Test
  void everyListedCommandIsInvocable() {
    Command root = CommandTree.whole();
    root.subcommands().stream().filter(command -> !StandalonePrograms.isProgram(new String[]{command.name()}))
        .forEach(this::assertInvocable);
  }

  private void assertInvocable(Command command) {
    String path = command.relativePath();
    assertThat(CommandTree.findVerb(path) != null).as(path)
        .isEqualTo(command.subcommands().isEmpty() || path.equals("init"));
    assertThat(shell.run(path + " --help")).isEqualTo(new Result(ExitCode.OK, Usage.of(command), ""));
    assertThat(shell.run("help " + path).out()).isEqualTo(Usage.of(command));
    for (String alias : command.aliases()) {
      String words = alias.substring("spike ".length());
      assertThat(shell.run(words + " --help").out()).isEqualTo(Usage.of(command)).contains("Alias: " + alias);
      assertThat(shell.run("help " + words).out()).isEqualTo(Usage.of(command));
    }
    command.subcommands().forEach(this::assertInvocable);
  }

  /** The wording of every command's help is checked against docs/reference/cli.md, in the dev module. */
  @Test
  void helpAlignsColumnsAndWrapsDescriptions() {
    Command get = Command.named("get", "<path>", "Read it.", "Details.")
        .with(Flag.value("N", "the version", "-v", "--version").withDefault(0))
        .with(Flag.toggle("word ".repeat(23) + "end", "--a-flag-longer-than-its-column"));
    Command group = Command.named("spike", "", "Top.").with(get);

    assertThat(Usage.of(group)).isEqualTo("""
        Top.

        Usage: spike <command>

        Commands:
          get                     Read it.
        """);
    assertThat(Usage.of(get)).isEqualTo("""
        Read it.
        Details.

        Usage: spike get <path> [flags]

        Flags:
          -v, --version N         the version (default: 0)
          --a-flag-longer-than-its-column %sword
                                  end
        """.formatted("word ".repeat(22)));
  }

  @Test
  void programMissingFromClassPathIsReported() {
    assertThat(shell.run("sync").err()).contains("'spike sync'").hasLineCount(1);
  }
}
