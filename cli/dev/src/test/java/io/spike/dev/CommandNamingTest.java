package io.spike.dev;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.CommandTree;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parser;
import io.spike.cli.line.RemovedNames;
import io.spike.cli.line.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In this module because only its class path has the whole command tree, including {@code spike dev}. */
class CommandNamingTest {

  private static final Path REPOSITORY = Path.of("../..");
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+ \"");

  private final Command root = CommandTree.whole();
  private final List<Command> commands = withDescendants(root).toList();
  private final List<Flag> flags = commands.stream().flatMap(command -> command.flags().stream()).toList();

  private static Stream<Command> withDescendants(Command command) {
    return Stream.concat(Stream.of(command),
        command.subcommands().stream().flatMap(CommandNamingTest::withDescendants));
  }

  @Test
  void noCommandIsNamedShow() {
    assertThat(commands).extracting(Command::name).doesNotContain("show");
  }

  @Test
  void everyTopLevelCommandIsListedUnderOneTask() {
    assertThat(root.sections()).doesNotContainKey("Commands");
    assertThat(root.sections().values().stream().flatMap(List::stream))
        .containsExactlyInAnyOrderElementsOf(root.subcommands());
    assertThat(Usage.of(root)).contains("\nInvestigate:\n  audit ");
  }

  @Test
  void longListsOfCommandsEndWithAdvancedOnes() {
    assertThat(commands).filteredOn(group -> group.subcommands().size() > 8).isNotEmpty()
        .allSatisfy(group -> assertThat(group.sections().keySet()).as(group.path()).last().isEqualTo("Advanced"));
  }

  @Test
  void removedCommandSuggestsItsReplacement() throws CommandException {
    for (var removed : RemovedNames.COMMANDS.entrySet()) {
      assertThatThrownBy(() -> Parser.parse(root, removed.getKey().split(" ", -1)))
          .hasMessageEndingWith("did you mean 'spike " + removed.getValue() + "'?");
      assertThat(Parser.parse(root, removed.getValue().split(" ", -1)).command().subcommands()).isEmpty();
    }
  }

  @Test
  void longFlagsHaveOneSpelling() {
    List<String> names = flags.stream().map(flag -> flag.names().getLast()).distinct().toList();

    assertThat(flags).allSatisfy(flag -> assertThat(flag.names()).filteredOn(name -> name.startsWith("--")).hasSize(1));
    assertThat(names).doesNotContainAnyElementsOf(flagAliases().toList());
    assertThat(names.stream().collect(groupingBy(name -> name.replace("-", ""))).values())
        .allSatisfy(spellings -> assertThat(spellings).hasSize(1));
  }

  @Test
  void flagAliasesAreParsedAndListedInHelp() throws CommandException {
    for (Command command : commands) {
      for (Flag flag : command.flags()) {
        for (String alias : flag.aliases()) {
          String line = command.relativePath() + " " + alias + (flag.label() == null ? "" : " value");
          assertThat(Parser.parse(root, line.split(" ", -1)).values()).as(line).containsOnlyKeys(flag);
          assertThat(Usage.of(command))
              .containsIgnoringWhitespaces("(alias: " + String.join(", ", flag.aliases()) + ")");
        }
      }
    }
  }

  @Test
  void messagesAndManualUseNoAlias() throws IOException {
    List<String> aliases = Stream
        .concat(commands.stream().flatMap(command -> command.aliases().stream()), flagAliases()).toList();
    // Declarations and listings of an alias are not advice.
    Pattern use = Pattern
        .compile(aliases.stream().collect(joining("|", "(?<!withAlias\\(\"|alias: |Alias: `)(?:", ")(?![\\w-])")));
    List<Path> files = filesWithAdvice();
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      CONCATENATION.matcher(Files.readString(file)).replaceAll("").lines()
          .filter(line -> aliases.stream().anyMatch(line::contains) && use.matcher(line).find())
          .forEach(line -> found.add(file + ": " + line.strip()));
    }

    assertThat(files).hasSizeGreaterThan(100);
    assertThat(found).isEmpty();
  }

  private Stream<String> flagAliases() {
    return flags.stream().flatMap(flag -> flag.aliases().stream()).distinct();
  }

  /** Omits scripts, pod templates and test harnesses, which also run Go SPIKE's CLI, and the comparison with Go SPIKE. */
  private static List<Path> filesWithAdvice() throws IOException {
    List<String> locations = new ArrayList<>(
        List.of("README.md", "docs", "deploy/monitoring", "deploy/helm/spike/templates/NOTES.txt"));
    ModuleBoundariesTest.modules().stream().filter(module -> !module.matches("chaos-tests|tools/.*"))
        .forEach(module -> locations.add(module + "/src/main"));
    List<Path> files = new ArrayList<>();
    for (String location : locations) {
      try (Stream<Path> tree = Files.walk(REPOSITORY.resolve(location))) {
        tree.filter(file -> file.toString().matches(".*\\.(java|tsx?|md|ya?ml|txt)"))
            .filter(file -> !file.endsWith("spike-compatibility.md") && !file.endsWith("RemovedNames.java"))
            .forEach(files::add);
      }
    }
    return files;
  }
}
