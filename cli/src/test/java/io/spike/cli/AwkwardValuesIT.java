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

/** Values and names that quoting, line ends, types and encodings spoil: every way in and every way out, to the byte. */
@Tag("packaging")
class AwkwardValuesIT {

  private static final String PEM = "-----BEGIN PRIVATE KEY-----\nMIIB+a/b==\n-----END PRIVATE KEY-----\n";
  /** With its name and the signs of JSON around it, it is as long as a version may be. */
  private static final String LONG = "x"
      .repeat(Limits.MAX_VALUE_BYTES - "{'spring.datasource.password':''}".length());
  /** What base64 makes of more would be too long. */
  private static final int LONGEST_FILE = 700_000;
  private static final int DOCKER_LINE = 64 * 1024;

  private static final Map<String, String> AWKWARD = new LinkedHashMap<>();

  static {
    AWKWARD.put("tls.crt", PEM);
    AWKWARD.put("DB PASSWORD", "it's \"quoted\" \\ and \\'");
    AWKWARD.put("schlüssel", "\u2028Grüße 🔑\u0085\ufeff\u2029");
    AWKWARD.put("$(id)", "$(id) `id` ${HOME} $HOME !! %s");
    AWKWARD.put("007", "007");
    AWKWARD.put("yes", "yes");
    AWKWARD.put("- a", "");
    AWKWARD.put("a: b #c", " # spaces and a tab\t");
    AWKWARD.put("it's", "two\r\nlines\n\n");
    AWKWARD.put("\"q\"", "-");
    AWKWARD.put("@at", "@name");
    AWKWARD.put("spring.datasource.password", LONG);
  }

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  @TempDir
  private Path directory = Path.of("");

  private int compared;

  private void same(String way, String name, String value, String got) {
    assertThat(got.equals(value)).as("%s of %s gave %s", way, name, got.length() > 200 ? "much" : got).isTrue();
    compared++;
  }

  @Test
  void specialCharactersRoundTripInEveryFormat() throws Exception {
    nexus.keepingSecrets();
    Shell shell = nexus.shell();
    shell.directory = directory;
    for (Map.Entry<String, String> pair : AWKWARD.entrySet()) {
      String name = pair.getKey();
      String value = pair.getValue();
      Files.writeString(directory.resolve("in"), value);
      Files.writeString(directory.resolve(".env"), "K='" + value.replace("'", "'\\''") + "'\n");
      shell.input = value.getBytes(UTF_8);
      List<String[]> ways = List.of(new String[]{"put", "--literal", name + "=" + value},
          new String[]{"patch", "--literal", name + "=" + value}, new String[]{"put", "--raw", name + "=-"},
          new String[]{"put", "--raw", name + "=@in"}, new String[]{"put", "--env-file", ".env"});
      for (String[] way : ways) {
        String path = "ä b/" + way[1] + "/" + name;
        boolean envFile = way[1].equals("--env-file");
        if (envFile) {
          run(shell, "secret", way[0], path, way[1], way[2]);
        } else {
          run(shell, "secret", way[0], way[1], "--", path, way[2]);
        }
        same(way[1], name, value, run(shell, "secret", "get", path, "-k", envFile ? "K" : name, "--raw"));
      }
      everyWayOut(shell, "ä b/--raw/" + name, name, value);
      base64(shell, name, value);
    }
    System.out.println(compared + " comparisons of awkward values, all the same to the byte");
    assertThat(compared).isGreaterThan(12 * (5 + 11));
  }

  private static String run(Shell shell, String... words) {
    Result result = shell.run(words);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.out();
  }

  private void everyWayOut(Shell shell, String path, String name, String value) throws Exception {
    String printed = value.endsWith("\n") ? value : value + "\n";
    same("get", name, printed, run(shell, "secret", "get", path, "-k", name));
    same("get of all", name, name + ": " + printed, run(shell, "secret", "get", path));
    same("--raw", name, value, run(shell, "secret", "get", path, "-k", name, "--raw"));
    run(shell, "secret", "get", path, "-k", name, "-o", "out");
    same("-o", name, value, Files.readString(directory.resolve("out")));
    for (String format : List.of("json", "yaml")) {
      same(format, name, value, (String) read(run(shell, "secret", "get", path, "-k", name, "-f", format)));
      same(format + " of all", name, value, in(read(run(shell, "secret", "get", path, "-f", format)), name));
      same(format + " of several", name, value,
          in(((Map<?, ?>) read(run(shell, "secret", "get", "--paths", path, "-f", format))).get(path), name));
    }
    run(shell, "secret", "get", path, "-f", "env", "--env-names", "-o", "env.sh");
    same("env in a shell", name, value, inShell());
    Result docker = shell.run("secret", "get", path, "-f", "docker-env", "--env-names");
    if (value.contains("\n") || value.length() > DOCKER_LINE) {
      assertThat(docker.err()).startsWith("Error: the value of '" + name + "' in " + path).contains("-f env");
    } else {
      same("docker-env", name, value + "\n", docker.out().split("=", 2)[1]);
    }
  }

  private static Object read(String text) {
    return Objects.requireNonNull(new Load(LoadSettings.builder().build()).loadFromString(text));
  }

  private static String in(@Nullable Object map, String name) {
    return String.valueOf(((Map<?, ?>) Objects.requireNonNull(map)).get(name));
  }

  /** The one variable of the file, as any POSIX shell has it. */
  private String inShell() throws IOException, InterruptedException {
    Path out = directory.resolve("shell.out");
    Process shell = new ProcessBuilder("sh", "-c",
        ". ./env.sh; name=$(head -n 1 env.sh); name=${name%%=*}; eval \"printf %s \\\"\\$$name\\\"\"")
        .directory(directory.toFile()).redirectOutput(out.toFile()).start();
    assertThat(shell.waitFor()).isZero();
    return Files.readString(out);
  }

  private void base64(Shell shell, String name, String value) throws IOException {
    String file = value.substring(0, Math.min(value.length(), LONGEST_FILE));
    Files.writeString(directory.resolve("in"), file);
    run(shell, "secret", "put", "--", "base64", name + "=@base64:in");
    same("--base64", name, file, run(shell, "secret", "get", "base64", "-k", name, "--base64"));
  }
}
