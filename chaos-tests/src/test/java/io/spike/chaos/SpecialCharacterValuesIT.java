package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.SecretValues;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Values that quoting, line endings or encodings could corrupt round-trip through a real cluster byte for byte. Each command carries
 * them all; {@code SpecialCharactersIT} covers more output formats without a cluster.
 */
@ExtendWith(SharedCluster.class)
@Tag("packaging")
class SpecialCharacterValuesIT {

  /** The keys are valid variable names, so that they can pass through the environment. */
  private static final Map<String, String> AWKWARD = new TreeMap<>(Map.ofEntries(
      Map.entry("PEM", "-----BEGIN PRIVATE KEY-----\nMIIB+a/b==\n-----END PRIVATE KEY-----\n"),
      Map.entry("QUOTES", "it's \"quoted\" \\ and \\'"),
      Map.entry("SEPARATORS", "\u2028Gr\u00fc\u00dfe \ud83d\udd11\u0085\ufeff\u2029"),
      Map.entry("CODE", "$(id) `id` ${HOME} $HOME !! %s"),
      Map.entry("NUMBER", "007"),
      Map.entry("YES", "yes"),
      Map.entry("EMPTY", ""),
      Map.entry("COMMENT", " # spaces and a tab\t"),
      Map.entry("LINES", "two\r\nlines\n\n"),
      Map.entry("DASH", "-"),
      Map.entry("AT", "@name")));
  private static final String LONG = "LONG";
  /** The longest possible value: with its key and the JSON syntax, the version is exactly 1 MiB. */
  private static final String MAX_VALUE = "x".repeat(Limits.MAX_VALUE_BYTES - "{'LONG':''}".length());

  @TempDir
  private Path directory = Path.of("");
  private Path home = Path.of("");
  private int compared;

  @BeforeEach
  void writeFiles(ProcessCluster cluster) throws IOException {
    home = cluster.directory().resolveSibling("");
    for (Map.Entry<String, String> each : AWKWARD.entrySet()) {
      Files.writeString(directory.resolve(each.getKey()), each.getValue());
    }
    Files.writeString(directory.resolve(LONG), MAX_VALUE);
  }

  private String spike(String... words) {
    return Spike.runIn(home, "", words).orFail().out();
  }

  private void assertSameValues(String description, Map<String, String> expected, Map<String, String> actual) {
    assertThat(actual.keySet()).as(description).isEqualTo(expected.keySet());
    expected.forEach((name, value) -> {
      assertThat(value.equals(actual.get(name))).as("%s of %s", description, name).isTrue();
      compared++;
    });
  }

  @Test
  void valuesRoundTripThroughEveryInputAndOutput(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      checkInputs(client);
      checkOutputs();
      checkSizeLimit(client);
    }
    Evidence.report("%d values round-tripped through a cluster unchanged", compared);
  }

  private void checkInputs(ProcessCluster.Client client) throws IOException {
    Path env = Files.writeString(directory.resolve(".env"), envFile());
    write("put", (name, value) -> name + "=" + value, "--literal");
    write("patch", (name, value) -> name + "=" + value, "--literal");
    // An empty file is refused.
    write("put", (name, value) -> value.isEmpty() ? name + "=" : name + "=@" + directory.resolve(name), "--raw");
    spike("secret", "put", "awkward/env/put", "--env-file", env.toString());
    spike("secret", "put", "awkward/env/patch", "seed=1");
    spike("secret", "patch", "awkward/env/patch", "--remove", "seed", "--env-file", env.toString());
    try (SecretValues values = SecretValues.of(AWKWARD)) {
      client.spike().put("awkward/client", values);
    }
    for (String path : List.of("awkward/--literal/put", "awkward/--literal/patch", "awkward/--raw/put",
        "awkward/env/put", "awkward/env/patch", "awkward/client")) {
      assertSameValues(path, AWKWARD, read(client, path));
    }
  }

  private void write(String verb, BiFunction<String, String, String> pair, String flag) {
    String path = "awkward/" + flag + "/" + verb;
    if (verb.equals("patch"))
      spike("secret", "put", path, "PEM=another", "NUMBER=7");
    List<String> words = new ArrayList<>(List.of("secret", verb, flag, "--", path));
    AWKWARD.forEach((name, value) -> words.add(pair.apply(name, value)));
    spike(words.toArray(String[]::new));
  }

  private static String envFile() {
    StringBuilder text = new StringBuilder();
    AWKWARD.forEach((name, value) -> text.append(name).append("='").append(value.replace("'", "'\\''")).append("'\n"));
    return text.toString();
  }

  private void checkOutputs() throws Exception {
    try (RawJson text = RawJson.parse(spike("secret", "get", "awkward/client", "-f", "json").getBytes(UTF_8));
        SecretValues json = Objects.requireNonNull(ValuesJson.decode(text.bytes()))) {
      assertSameValues("get -f json", AWKWARD, json.toMap());
    }
    assertSameValues("run", AWKWARD, variables(spike("run", "awkward/client", "--", "env", "-0")));
    Path script = directory.resolve("all.sh");
    spike("secret", "get", "awkward/client", "-f", "env", "-o", script.toString());
    Process shell = new ProcessBuilder("sh", "-c", "set -a; . \"$0\"; exec env -0", script.toString()).start();
    assertSameValues("get -f env", AWKWARD, variables(new String(shell.getInputStream().readAllBytes(), UTF_8)));
  }

  private static Map<String, String> variables(String environment) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String variable : environment.split("\0")) {
      String[] parts = variable.split("=", 2);
      if (AWKWARD.containsKey(parts[0]))
        found.put(parts[0], parts[1]);
    }
    return found;
  }

  private void checkSizeLimit(ProcessCluster.Client client) throws IOException {
    Map<String, String> longest = Map.of(LONG, MAX_VALUE);
    String file = LONG + "=@" + directory.resolve(LONG);
    spike("secret", "put", "awkward/long", file);
    assertSameValues("1 MiB", longest, read(client, "awkward/long"));
    Path out = directory.resolve("out");
    spike("secret", "get", "awkward/long", LONG, "-o", out.toString());
    assertSameValues("1 MiB, get -o", longest, Map.of(LONG, Files.readString(out)));
    Files.writeString(directory.resolve(LONG), MAX_VALUE + "x");
    assertThat(Spike.runIn(home, "", "secret", "put", "awkward/long", file).err())
        .contains("values must be at most 1048576 bytes of JSON");
  }

  private static Map<String, String> read(ProcessCluster.Client client, String path) {
    try (SecretValues values = Objects.requireNonNull(client.spike().get(path, 0))) {
      return values.toMap();
    }
  }
}
