package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.file.DotenvValue;
import io.spike.api.text.Template;
import io.spike.api.wire.RawJson;
import io.spike.cli.Shell.Result;
import io.spike.cli.env.ValuesFile;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Renderer;
import io.spike.testkit.Prerequisites;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends awkward values through every export format and template encoding to the real parsers, and back from the real
 * writers. All values share one file, so that a value which spills into the next line is noticed.
 */
class FileFormatsIT {

  private static final List<String> ORDINARY = List.of("", "x7$DB!", "it's", "say \"hi\"", "it's \"both\"", " a # b ",
      "-----BEGIN KEY-----\nMII+/=\n-----END KEY-----\n", "a\r\nb", "C:\\new\\dir\\", "a\\\\b", "`id` $(id)",
      "{\"k\": \"a\\nb\"}", "Grüße 🔑", "$2y$10$abc", "pa$$word", "no", "null", "0123", "1e3", "True");
  private static final List<String> PIECES = List.of("'", "\"", "`", "\\", "\\", "n", "t", "a", "x", "u", "0", "101",
      "$",
      "${", "}", ":-", "(", "#", " ", "\t", "\n", "\r", "=", "K=", ";", ":", "!", "%", "+", "&", "*", "~", "/", "@",
      "- ",
      "{{", "ä", "🔑", "\u0085", "\u00a0", "\u2028", "\ufeff", "\uffff", "\u001c", "\u007f", "\f");
  private static final String PRINT_VARIABLES = "import json, os; "
      + "print(json.dumps({k: v for k, v in os.environ.items() if k[0] == 'K' and k[1:].isdigit()}))";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();
  private final Map<String, String> values = new TreeMap<>();
  @TempDir
  private Path directory = Path.of("");

  @BeforeEach
  void generateValues() {
    nexus.storeSecrets();
    shell.directory = directory;
    ORDINARY.forEach(value -> values.put("K" + values.size(), value));
    Random random = new Random(34);
    while (values.size() < 2000) {
      values.put("K" + values.size(),
          random.ints(1 + random.nextInt(6), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining()));
    }
  }

  @Test
  void dotenvRejectsOnlyAmbiguousValues() {
    assertThat(ORDINARY).allMatch(value -> DotenvValue.of(value).isPresent());
    for (String value : List.of("canary${HOME}", "canary'\"#")) {
      shell.run("secret", "put", "a", "FINE=1", "K=" + value);
      Result rejected = shell.run("secret get a -f dotenv");
      assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(rejected.out()).isEmpty();
      assertThat(rejected.err()).startsWith("Error: the value of 'K' in a has quotes").doesNotContain("canary");
    }
  }

  @Test
  void shellExportWarnsAboutVariablesThatControlPrograms() {
    shell.run("secret put a path=/upload password=x");

    assertThat(shell.run("secret get a -f env").err()).isEmpty();
    assertThat(shell.run("secret get a -f env --env-names").err()).contains("warning: PATH from a").hasLineCount(1);
  }

  @Test
  void putReadsShellExport() throws Exception {
    export("env", _ -> true);

    assertValues(read("env"));
  }

  @Test
  void jdkReadsAndWritesProperties() throws Exception {
    values.put("a key: with=#! ü", "v");
    export("properties", _ -> true);
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(directory.resolve("file"))) {
      properties.load(in);
    }
    assertValues(properties);

    try (OutputStream out = Files.newOutputStream(directory.resolve("file"))) {
      properties.store(out, "in ASCII");
    }
    assertValues(read("properties"));
    try (Writer out = Files.newBufferedWriter(directory.resolve("file"))) {
      properties.store(out, "in UTF-8");
    }
    assertValues(read("properties"));
  }

  @Test
  void jdkReadsUrlEncoding() {
    values.values().forEach(value -> {
      URI url = URI.create(Template.parse("pg://u:{{k|url}}@db/{{k|url}}?{{k|url}}").render(_ -> value));
      assertThat(List.of(url.getUserInfo(), url.getPath(), URLDecoder.decode(url.getRawQuery(), UTF_8)))
          .containsExactly("u:" + value, "/" + value, value);
    });
  }

  @Test
  @Tag("clients")
  void bashReadsShellExport() throws Exception {
    export("env", _ -> true);

    assertValues(run("bash", "-c", "set -a; . ./file; exec python3 -X utf8 -c \"$0\"", PRINT_VARIABLES));
  }

  @Test
  @Tag("clients")
  void nodeAndPythonReadDotenvExport() throws Exception {
    Prerequisites.requireCommand("dotenv for node", "node", "-e", "require('dotenv')");
    Prerequisites.requireCommand("dotenv for python3", "python3", "-c", "import dotenv");
    export("dotenv", value -> DotenvValue.of(value).isPresent());

    assertValues(run("node", "-p", "JSON.stringify(require('dotenv').parse(require('fs').readFileSync('file')))"));
    assertValues(run("python3", "-c", "import dotenv, json; print(json.dumps(dotenv.dotenv_values('file')))"));
    assertValues(read("env"));
  }

  @Test
  @Tag("clients")
  void composeReadsItsExportAndRawDockerExport() throws Exception {
    export("compose", _ -> true);
    assertValues(readWithCompose("file"));

    export("docker-env", value -> !value.contains("\n") && !value.endsWith("\r"));
    assertValues(readWithCompose("[{path: file, format: raw}]"));
  }

  @Test
  @Tag("clients")
  void pythonReadsJsonAndYamlExportsAndEncodings() throws Exception {
    Prerequisites.requireCommand("PyYAML", "python3", "-c", "import yaml");
    for (String format : List.of("json", "yaml")) {
      String[] reader = {"python3", "-c", "import json, yaml; print(json.dumps("
          + (format.equals("json") ? "json.load" : "yaml.safe_load") + "(open('file', 'rb'))))"};
      store();
      Files.writeString(directory.resolve("file"), shell.run("secret get a -f " + format).out());
      assertValues(run(reader));

      List<String> lines = values.keySet().stream().map(key -> "\"" + key + "\": {{" + key + "|" + format + "}}")
          .toList();
      String template = format.equals("json") ? "{" + String.join(",\n", lines) + "\n}" : String.join("\n", lines);
      Files.writeString(directory.resolve("file"),
          Template.parse(template).render(key -> Objects.requireNonNull(values.get(key))));
      assertValues(run(reader));
      assertValues(read(format));
    }
  }

  @Test
  @Tag("clients")
  void putReadsYamlAndManifestsThatPythonWrites() throws Exception {
    Prerequisites.requireCommand("PyYAML", "python3", "-c", "import yaml");
    // Both are rejected: PyYAML writes the first as an unsupported escape, and the second as a number of YAML 1.2.
    values.values().removeIf(value -> value.contains("\u2028") || value.equals("1e3"));
    store();
    Files.writeString(directory.resolve("values"), shell.run("secret get a -f json").out());
    String secret = "{'apiVersion': 'v1', 'kind': 'Secret', 'metadata': {}, %s}";
    for (String document : List.of("v", secret.formatted("'stringData': v"),
        secret.formatted("'data': {k: base64.b64encode(v[k].encode()).decode() for k in v}"))) {
      run("python3", "-c", "import base64, json, yaml; v = json.load(open('values', 'rb')); "
          + "yaml.safe_dump(" + document + ", open('file', 'w')); print({})");
      assertValues(read("yaml"));
    }
  }

  private void store() {
    shell.input = Renderer.json(values);
    assertThat(shell.run("secret put a -").out()).isEqualTo("OK\n");
  }

  /** Drops the values that the format rejects. */
  private void export(String format, Predicate<String> isSupported) {
    values.values().removeIf(isSupported.negate());
    assertThat(values).hasSizeGreaterThan(1500);
    store();
    assertThat(shell.run("secret get a -o file -f " + format)).isEqualTo(new Result(ExitCode.OK, "", ""));
  }

  private Map<String, String> read(String format) throws Exception {
    return texts(RawJson.parse(ValuesFile.read("file", format, shell.console())));
  }

  private Map<String, String> readWithCompose(String envFile) throws Exception {
    Files.writeString(directory.resolve("compose.yaml"),
        "{name: p, services: {s: {image: i, env_file: " + envFile + "}}}");
    Map<String, String> field = run("docker-compose", "config", "--format", "json");
    for (String name : List.of("services", "s", "environment")) {
      field = texts(RawJson.parse(Objects.requireNonNull(field.get(name)).getBytes(UTF_8)));
    }
    // The output is a Compose file, in which a dollar sign is doubled.
    field.replaceAll((_, value) -> value.replace("$$", "$"));
    return field;
  }

  /** Returns the JSON object that the program prints. */
  private Map<String, String> run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("DOCKER_HOST", "unix://" + directory.resolve("no-daemon"));
    Process process = Prerequisites.start(builder);
    byte[] output = process.getInputStream().readAllBytes();
    assertThat(process.waitFor()).isZero();
    return texts(RawJson.parse(output));
  }

  private static Map<String, String> texts(RawJson object) {
    Map<String, String> texts = new TreeMap<>();
    object.members().forEach((key, value) -> texts.put(key, value.text()));
    return texts;
  }

  private void assertValues(Map<?, ?> read) {
    values.forEach((key, value) -> assertThat(read.get(key)).as(key).isEqualTo(value));
    assertThat(read.size()).isEqualTo(values.size());
  }
}
