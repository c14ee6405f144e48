package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Keys and values with quotes, line endings and unusual characters survive every input and output format unchanged. */
@Tag("packaging")
class SpecialCharactersIT {

  private static final String PEM = "-----BEGIN PRIVATE KEY-----\nMIIB+a/b==\n-----END PRIVATE KEY-----\n";
  /** With its key and JSON syntax, this value has exactly the maximum size. */
  private static final String LONG = "x"
      .repeat(Limits.MAX_VALUE_BYTES - "{'spring.datasource.password':''}".length());
  /** Base64 of a longer file would exceed the value size limit. */
  private static final int MAX_FILE_BYTES = 700_000;
  private static final int DOCKER_LINE = 64 * 1024;

  private static final Map<String, String> VALUES = new LinkedHashMap<>();

  static {
    VALUES.put("tls.crt", PEM);
    VALUES.put("DB PASSWORD", "it's \"quoted\" \\ and \\'");
    VALUES.put("schlüssel", "\u2028Grüße 🔑\u0085\ufeff\u2029");
    VALUES.put("$(id)", "$(id) `id` ${HOME} $HOME !! %s");
    VALUES.put("007", "007");
    VALUES.put("yes", "yes");
    VALUES.put("- a", "");
    VALUES.put("a: b #c", " # spaces and a tab\t");
    VALUES.put("it's", "two\r\nlines\n\n");
    VALUES.put("\"q\"", "-");
    VALUES.put("@at", "@name");
    VALUES.put("spring.datasource.password", LONG);
  }

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  @TempDir
  private Path directory = Path.of("");

  private int compared;

  private void assertSameValue(String variant, String name, String value, String actual) {
    assertThat(actual.equals(value))
        .as("%s of %s gave %s", variant, name, actual.length() > 200 ? "a long value" : actual).isTrue();
    compared++;
  }

  @Test
  void specialCharactersRoundTripInEveryFormat() throws Exception {
    nexus.storeSecrets();
    Shell shell = nexus.shell();
    shell.directory = directory;
    for (Map.Entry<String, String> pair : VALUES.entrySet()) {
      String name = pair.getKey();
      String value = pair.getValue();
      Files.writeString(directory.resolve("in"), value);
      Files.writeString(directory.resolve(".env"), "K='" + value.replace("'", "'\\''") + "'\n");
      shell.input = value.getBytes(UTF_8);
      List<String[]> variants = List.of(new String[]{"put", "--literal", name + "=" + value},
          new String[]{"patch", "--literal", name + "=" + value}, new String[]{"put", "--raw", name + "=-"},
          new String[]{"put", "--raw", name + "=@in"}, new String[]{"put", "--env-file", ".env"});
      for (String[] variant : variants) {
        // Empty input is refused.
        if (value.isEmpty() && variant[1].equals("--raw"))
          continue;
        String path = "ä b/" + variant[1] + "/" + name;
        boolean envFile = variant[1].equals("--env-file");
        if (envFile) {
          run(shell, "secret", variant[0], path, variant[1], variant[2]);
        } else {
          run(shell, "secret", variant[0], variant[1], "--", path, variant[2]);
        }
        assertSameValue(variant[1], name, value,
            run(shell, "secret", "get", path, "-k", envFile ? "K" : name, "--raw"));
      }
      assertEveryOutputFormat(shell, "ä b/--literal/" + name, name, value);
      if (!value.isEmpty())
        assertBase64RoundTrip(shell, name, value);
    }
    System.out.println(compared + " comparisons of values with special characters, all identical");
    assertThat(compared).isGreaterThan(12 * (5 + 11) - 3);
  }

  private static String run(Shell shell, String... words) {
    Result result = shell.run(words);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.out();
  }

  private void assertEveryOutputFormat(Shell shell, String path, String name, String value) throws Exception {
    String printed = value.endsWith("\n") ? value : value + "\n";
    assertSameValue("get", name, printed, run(shell, "secret", "get", path, "-k", name));
    assertSameValue("get of all", name, name + ": " + printed, run(shell, "secret", "get", path));
    assertSameValue("--raw", name, value, run(shell, "secret", "get", path, "-k", name, "--raw"));
    run(shell, "secret", "get", path, "-k", name, "-o", "out");
    assertSameValue("-o", name, value, Files.readString(directory.resolve("out")));
    for (String format : List.of("json", "yaml")) {
      assertSameValue(format, name, value, (String) read(run(shell, "secret", "get", path, "-k", name, "-f", format)));
      assertSameValue(format + " of all", name, value,
          valueOf(read(run(shell, "secret", "get", path, "-f", format)), name));
      assertSameValue(format + " of several", name, value,
          valueOf(((Map<?, ?>) read(run(shell, "secret", "get", "--paths", path, "-f", format))).get(path), name));
    }
    run(shell, "secret", "get", path, "-f", "env", "--env-names", "-o", "env.sh");
    assertSameValue("env in a shell", name, value, inShell());
    Result docker = shell.run("secret", "get", path, "-f", "docker-env", "--env-names");
    if (value.contains("\n") || value.length() > DOCKER_LINE) {
      assertThat(docker.err()).startsWith("Error: the value of '" + name + "' in " + path).contains("-f env");
    } else {
      assertSameValue("docker-env", name, value + "\n", docker.out().split("=", 2)[1]);
    }
  }

  private static Object read(String text) {
    return Objects.requireNonNull(new Load(LoadSettings.builder().build()).loadFromString(text));
  }

  private static String valueOf(@Nullable Object map, String name) {
    return String.valueOf(((Map<?, ?>) Objects.requireNonNull(map)).get(name));
  }

  /** The value of the file's only variable, as a POSIX shell reads it. */
  private String inShell() throws IOException, InterruptedException {
    Path out = directory.resolve("shell.out");
    Process shell = new ProcessBuilder("sh", "-c",
        ". ./env.sh; name=$(head -n 1 env.sh); name=${name%%=*}; eval \"printf %s \\\"\\$$name\\\"\"")
        .directory(directory.toFile()).redirectOutput(out.toFile()).start();
    assertThat(shell.waitFor()).isZero();
    return Files.readString(out);
  }

  private void assertBase64RoundTrip(Shell shell, String name, String value) throws IOException {
    String file = value.substring(0, Math.min(value.length(), MAX_FILE_BYTES));
    Files.writeString(directory.resolve("in"), file);
    run(shell, "secret", "put", "--", "base64", name + "=@base64:in");
    assertSameValue("--base64", name, file, run(shell, "secret", "get", "base64", "-k", name, "--base64"));
  }
}
