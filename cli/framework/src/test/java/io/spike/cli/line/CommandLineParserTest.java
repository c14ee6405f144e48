package io.spike.cli.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineParserTest {

  private static Command tree() {
    return Command.named("top", "").with(Flag.toggle("", "--help"))
        .with(Command.named("get", "<a> [b]").with(Flag.value("N", "", "-v", "--version"))
            .with(Flag.value("URL", "", "--addr").repeatable()).with(Flag.toggle("", "-q", "--quiet")));
  }

  private static ParsedArguments parse(String line) throws CommandException {
    return Parser.parse(tree(), line.isEmpty() ? new String[0] : line.split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"get x -v 3", "get -v 3 x", "get -v3 x", "get --version 3 x", "get --version=3 x",
      "get --version 3 x -v 3"})
  void flagIsAcceptedInAnyPositionAndForm(String line) throws CommandException {
    ParsedArguments parsed = parse(line);
    assertThat(parsed.value("--version", "0")).isEqualTo("3");
    assertThat(parsed.arguments()).containsExactly("x");
    assertThat(parsed.command().path()).isEqualTo("top get");
  }

  @Test
  void valueMayStartWithHyphen() throws CommandException {
    assertThat(parse("get -v -1 x").value("-v", "0")).isEqualTo("-1");
  }

  @Test
  void emptyValueIsAcceptedOnlyWhereDeclared() throws CommandException {
    Command run = Command.named("run", "").with(Flag.value("NAME", "", "--tenant").allowingEmpty())
        .with(Flag.value("N", "", "-n", "--number"));
    assertThat(Parser.parse(run, new String[]{"--tenant", ""}).value("--tenant", "x")).isEmpty();
    for (String[] words : new String[][]{{"--number="}, {"--number", ""}, {"-n", ""}}) {
      assertThatThrownBy(() -> Parser.parse(run, words))
          .hasMessage("flag '--number' of 'run' has an empty value; is a shell variable unset?");
    }
  }

  @Test
  void repeatableFlagKeepsAllValues() throws CommandException {
    assertThat(parse("get --addr a x --addr=b").values("--addr")).containsExactly("a", "b");
  }

  @Test
  void singleHyphenIsArgumentAndDoubleEndsFlags() throws CommandException {
    assertThat(parse("get - -- -v --").arguments()).containsExactly("-", "-v", "--");
  }

  @Test
  void omittedFlagIsAbsent() throws CommandException {
    ParsedArguments parsed = parse("get x");
    assertThat(parsed.has("--quiet")).isFalse();
    assertThat(parsed.value("--version", "7")).isEqualTo("7");
    assertThat(parsed.values("--addr")).isEmpty();
    assertThat(parse("get x -q").has("--quiet")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      bogus            | unknown command "bogus" for "top"
      get -x           | unknown flag '-x' for 'top get'
      get --secret=val | unknown flag '--secret' for 'top get'
      get -v           | flag '--version' of 'top get' requires a value.
      get --quiet=yes  | flag '--quiet' of 'top get' takes no value.
      get -qv          | flag '--quiet' of 'top get' takes no value.
      get -v 1 -v 2    | flag '--version' of 'top get' is given more than once with different values
      --help get       | flag '--help' has no effect on 'top get'
      --version        | unknown flag '--version' for 'top'
      """)
  void parseErrorsNameFlagOrCommand(String line, String message) {
    assertThatThrownBy(() -> parse(line)).isInstanceOf(CommandException.class).hasMessageStartingWith(message)
        .hasMessageNotContaining("val;");
  }

  @Test
  void typedAccessorsParseValuesAndApplyDefaults() throws CommandException {
    Command run = Command.named("run", "").with(Flag.value("N", "", "--n").withDefault("1,2").commaSeparated())
        .with(Flag.value("X", "", "--x").withDefault(3)).with(Flag.value("FILE", "", "--file"));
    ParsedArguments nothing = Parser.parse(run, new String[0]);
    assertThat(nothing.numbers("--n")).containsExactly(1, 2);
    assertThat(nothing.decimal("--x")).isEqualTo(3);
    assertThat(nothing.has("--x")).isFalse();
    assertThat(nothing.file("--file")).isNull();
    ParsedArguments given = Parser.parse(run, new String[]{"--n=4,5", "--n", "6", "--x", "y", "--file", "f"});
    assertThat(given.numbers("--n")).containsExactly(4, 5, 6);
    assertThat(given.file("--file")).isEqualTo(Path.of("f"));
    assertThatThrownBy(() -> given.number("--x")).hasMessage("--x must be a whole number, not 'y'.");
  }
}
