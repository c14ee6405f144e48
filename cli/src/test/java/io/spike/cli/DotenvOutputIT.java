package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretValues;
import io.spike.api.wire.RawJson;
import io.spike.cli.Shell.Result;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.env.SecretEnvironment;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Parser;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code secret get -f dotenv}, read back by the real libraries. */
class DotenvOutputIT {

  private static final List<String> ORDINARY = List.of("", "x7$DB!", "it's", "say \"hi\"", "it's \"both\"", " a # b ",
      "-----BEGIN KEY-----\nMII+/=\n-----END KEY-----\n", "a\r\nb", "C:\\new\\dir\\", "a\\\\b", "`id` $(id)",
      "{\"k\": \"a\\nb\"}", "Grüße 🔑");
  private static final List<String> PIECES = List.of("'", "\"", "`", "\\", "\\", "n", "t", "a", "x", "$", "${", "}",
      ":-",
      "(", "#", " ", "\t", "\n", "\r", "=", "K=", ";", "ä", "\u0085", "\u00a0", "\u2028", "\ufeff", "\u001c", "\f");

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  @TempDir
  private Path directory = Path.of("");

  @Test
  void ordinaryValuesRoundTripAndAmbiguousOnesAreRejected() throws Exception {
    nexus.storeSecrets();
    Shell shell = nexus.shell();
    shell.directory = directory;
    for (String value : ORDINARY) {
      shell.run("secret", "put", "a", "--literal", "K=" + value);
      assertThat(shell.run("secret get a -f dotenv -o .env").err()).as(value).isEmpty();
      assertThat(shell.run("secret put b --env-file .env").err()).as(value).isEmpty();
      assertThat(shell.run("secret get b K --raw").out()).isEqualTo(value);
    }
    for (String value : List.of("canary${HOME}", "canary'\"#")) {
      shell.run("secret", "put", "a", "FINE=1", "K=" + value);
      Result rejected = shell.run("secret get a -f dotenv");
      assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(rejected.out()).isEmpty();
      assertThat(rejected.err()).startsWith("Error: the value of 'K' in a has quotes").doesNotContain("canary");
    }
  }

  @Test
  @Tag("clients")
  void nodeJsDotenvLibraryReadsEveryWrittenValueBack() throws Exception {
    Prerequisites.requireCommand("dotenv for node", "node", "-e", "require('dotenv')");
    assertReadBack("node", "-e",
        "console.log(JSON.stringify(require('dotenv').parse(require('fs').readFileSync('.env'))))");
  }

  @Test
  @Tag("clients")
  void pythonReadsEveryWrittenValueBack() throws Exception {
    Prerequisites.requireCommand("dotenv for python3", "python3", "-c", "import dotenv");
    assertReadBack("python3", "-c", "import dotenv, json; print(json.dumps(dotenv.dotenv_values('.env')))");
  }

  private void assertReadBack(String... reader) throws Exception {
    Map<String, String> written = writeFile();
    assertThat(written).hasSizeGreaterThan(1000);
    Process process = new ProcessBuilder(reader).directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Map<String, String> read = new HashMap<>();
    try (RawJson json = RawJson.parse(process.getInputStream().readAllBytes())) {
      json.members().forEach((key, value) -> read.put(key, value.text()));
    }
    written.forEach((key, value) -> assertThat(read.get(key)).as(key).isEqualTo(value));
    assertThat(read).hasSameSizeAs(written);
  }

  /** All values go into one file, so that a value which spills into the next line is noticed. */
  private Map<String, String> writeFile() throws IOException {
    List<String> values = new ArrayList<>(ORDINARY);
    Random random = new Random(34);
    for (int i = 0; i < 2500; i++) {
      values.add(
          random.ints(1 + random.nextInt(6), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining()));
    }
    Console console = new Console(InputStream.nullInputStream(), System.out, System.err, Map.of(), directory, false,
        new ContextConnector());
    Map<String, String> written = new TreeMap<>();
    StringBuilder file = new StringBuilder();
    for (String value : values) {
      String key = "K" + written.size();
      try (SecretEnvironment variables = new SecretEnvironment(Parser.parse(Command.named("get", ""), new String[0]),
          console)) {
        variables.add("a", SecretValues.of(Map.of(key, value)));
        file.append(new String(variables.forDotenv(), StandardCharsets.UTF_8));
        written.put(key, value);
      } catch (CommandException e) {
        assertThat(e).hasMessageContaining("dotenv libraries parse differently");
      }
    }
    Files.writeString(directory.resolve(".env"), file);
    return written;
  }
}
