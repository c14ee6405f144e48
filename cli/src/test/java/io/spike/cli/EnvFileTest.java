package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.env.ValuesFile;
import io.spike.cli.line.CommandException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parses {@code .env} files as shells, Docker and dotenv libraries do. */
class EnvFileTest {

  private static final String ORDINARY = """
      # The shop's database
      export DB_USER=app

      DB_PASSWORD='pa$$w"rd #1'   # from the vault
      DB_NAME = "shop"
      """;

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private Map<String, String> read(byte[] file) throws CommandException {
    Console console = new Console(new ByteArrayInputStream(file),
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
        new PrintStream(err, true, UTF_8), Map.of(), Path.of("/"), false, new ContextConnector());
    Map<String, String> values = new LinkedHashMap<>();
    ValuesFile.readEnv("-", console).forEach((key, value) -> values.put(key, new String(value, UTF_8)));
    return values;
  }

  private Map<String, String> read(String file) throws CommandException {
    return read(file.getBytes(UTF_8));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      K=v                       | v
      `  K = v  `               | v
      export K=v                | v
      export\tK="v"             | v
      K=                        | ``
      K=''                      | ``
      K= # to be set            | ``
      K=v # a comment           | v
      K=v#1                     | v#1
      K=#ff0000                 | #ff0000
      K="v # 1" # a comment     | v # 1
      K='v';                    | v
      K=two words               | two words
      K=a=b==                   | a=b==
      K=https://a:b@c/d?e=f&g#h | https://a:b@c/d?e=f&g#h
      K=Server=x;Password=y;    | Server=x;Password=y;
      K={"a": "b"}              | {"a": "b"}
      K=C:\\dir\\new            | C:\\dir\\new
      K='C:\\dir\\new\\'        | C:\\dir\\new\\
      K="a\\nb"                 | `a^b`
      K='a\\nb'                 | a\\nb
      K="say \\"hi\\" \\\\ \\$x" | say "hi" \\ $x
      K='it'\\''s'              | it's
      K='it\\'s'                | it's
      K="it's"                  | it's
      K='$(id) ${HOME}'         | $(id) ${HOME}
      K=pa$word$                | pa$word$
      K="a^b"                   | a^b
      K='a^^#b^K=c'             | a^^#b^K=c
      """)
  void commonSyntaxIsParsed(String line, String value) throws CommandException {
    assertThat(read(line.replace('^', '\n') + "\n")).isEqualTo(Map.of("K", value.replace('^', '\n')));
  }

  @Test
  void encodingAndLineEndingsDoNotAffectValues() throws CommandException {
    Map<String, String> expected = Map.of("DB_USER", "app", "DB_PASSWORD", "pa$$w\"rd #1", "DB_NAME", "shop");
    assertThat(read(ORDINARY)).isEqualTo(expected);
    assertThat(read(ORDINARY.replace("\n", "\r\n"))).isEqualTo(expected);
    assertThat(read(ORDINARY.replace("\n", "\r"))).isEqualTo(expected);
    assertThat(read(ORDINARY.strip())).isEqualTo(expected);
    assertThat(read("\ufeff" + ORDINARY.replace("\n", "\r\n"))).isEqualTo(expected);
  }

  @Test
  void quotedCrlfIsKeptExceptInWindowsFiles() throws CommandException {
    assertThat(read("K='a\r\nb'\r\nJ=c\r\n")).isEqualTo(Map.of("K", "a\nb", "J", "c"));
    assertThat(read("K='a\r\nb'\nJ=c\n")).isEqualTo(Map.of("K", "a\r\nb", "J", "c"));
  }

  @Test
  void bareDollarNameIsNotExpanded() throws CommandException {
    assertThat(read("DB=shop\nPW=x7$DB!\n")).containsEntry("PW", "x7$DB!");
    assertThat(err.toString(UTF_8)).contains("line 2: $KEY is kept as text").doesNotContain("DB");
    assertThat(read("DB=shop\nPW=\"x7$DB!${DB}\"\n")).containsEntry("PW", "x7$DB!shop");
  }

  @Test
  void backticksQuoteLiteralText() throws CommandException {
    assertThat(read("K=`it's \"${x}\" \\n # 1\n2` # comment\nJ=``\n"))
        .isEqualTo(Map.of("K", "it's \"${x}\" \\n # 1\n2", "J", ""));
    assertThatThrownBy(() -> read("A=1\nK=`canary\n")).hasMessage("-, line 2: missing closing quote.");
  }

  @Test
  void referencesExpandAndLaterAssignmentsWin() throws CommandException {
    assertThat(read("U=app\nP='a$b'\nURL=\"pg://${U}:${P}@h/$x\"\nPLAIN=${U}-${U}\n"))
        .containsEntry("URL", "pg://app:a$b@h/$x").containsEntry("PLAIN", "app-app");
    assertThat(read("E=\nA=${NONE:-localhost}\nB=${E:-x}\nC=${E-x}\nD=${A:-y}\n")).containsEntry("A", "localhost")
        .containsEntry("B", "x").containsEntry("C", "").containsEntry("D", "localhost");
    assertThat(err.toString(UTF_8)).isEmpty();
    assertThat(read("K=1\nJ=2\nK=3\n")).isEqualTo(Map.of("K", "3", "J", "2"));
    assertThat(err.toString(UTF_8)).isEqualTo("spike: -: line 3 overrides the value from line 1 for K\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      K=${canary}           | ${...} refers to a key that no earlier line defines; use single quotes for a literal value
      K="$(canary)"         | command substitution is not supported; use single quotes for a literal value
      K="canary" x          | unexpected text after the closing quote
      K="canary             | missing closing quote
      K=“canary”            | the value starts with a typographic quote; use ' or "
      K=-----BEGIN KEY----- | a multi-line value must be quoted
      canary                | expected KEY=value
      my canary=v           | expected KEY=value
      """)
  void ambiguousLineIsRejectedWithoutPrintingItsValue(String line, String reason) {
    assertThatThrownBy(() -> read("# first\n\n" + line + "\n")).isInstanceOf(CommandException.class)
        .hasMessage("-, line 3: " + reason + ".").hasMessageNotContaining("canary");
  }

  @Test
  void expansionIsLimited() {
    assertThatThrownBy(() -> read("K=v\n" + "K=${K}${K}\n".repeat(64))).hasMessageContaining("too large");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n\n", "# nothing\n"})
  void fileWithoutValuesIsRejected(String file) {
    assertThatThrownBy(() -> read(file)).hasMessage("-: contains no KEY=value lines.");
  }

  /** Any caller of the server can send such a file. A quadratic scan would take many minutes. */
  @Test
  @Timeout(60)
  void repetitiveLineIsScannedOnce() throws CommandException {
    String unclosed = "${".repeat(500_000);
    assertThat(read("K=" + unclosed)).isEqualTo(Map.of("K", unclosed));
    assertThatThrownBy(() -> read("a:".repeat(500_000) + "a=v")).hasMessageContaining("at most 250 bytes");
  }

  @Test
  void edgeCasesGiveTheirRecordedResults() throws Exception {
    List<RawJson> cases = RawJson.parse(Files.readAllBytes(Path.of("src/test/resources/dotenv-cases.json")))
        .elements();
    assertThat(cases).isNotEmpty();
    for (RawJson each : cases) {
      Map<String, RawJson> fields = each.members();
      String text = Objects.requireNonNull(fields.get("file")).text();
      byte[] file = text
          .getBytes(fields.containsKey("encoding") ? Charset.forName(fields.get("encoding").text()) : UTF_8);
      if (fields.containsKey("error")) {
        assertThatThrownBy(() -> read(file), text).hasMessage(fields.get("error").text());
        continue;
      }
      Map<String, String> expected = new LinkedHashMap<>();
      Objects.requireNonNull(fields.get("values")).members().forEach((key, value) -> expected.put(key, value.text()));
      err.reset();
      assertThat(read(file)).as(text).containsExactlyEntriesOf(expected);
      assertThat(err.toString(UTF_8).lines()).as(text).containsExactlyElementsOf(
          Objects.requireNonNull(fields.get("notices")).elements().stream().map(notice -> "spike: " + notice.text())
              .toList());
    }
  }

  @Test
  void invalidUtf8ErrorNamesLine() {
    assertThatThrownBy(() -> read("A=b\nK=schlüssel\n".getBytes(StandardCharsets.ISO_8859_1)))
        .hasMessage("-, line 2: invalid UTF-8; save the file as UTF-8.");
  }
}
