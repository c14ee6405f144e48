package io.spike.nexus.rewrite;

import static io.spike.nexus.rewrite.Sample.OLD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes seeded random values, and reads them with parsers that share no code with the rewriter. */
@Tag("clients")
class RewriteIT {

  private static final List<String> PIECES = List.of("'", "\"", "`", "\\", "n", "a", "7", "no", "0x", "$", "${", "}",
      "#", " ", "\n", "=",
      ";", ":", "@", "/", "%", "%41", "+", "&", "?", ",", "-", "*", "!", "[", "ä", "🔑");

  /** @param holdsAnyValue whether the syntax has an escape for every character */
  private record Format(String way, boolean holdsAnyValue, String text) {}

  private static final List<Format> FORMATS = List.of(
      new Format("json:token", true, "\ufeff{ \"a\": [1.0, \"ä\"],\r\n \"token\" : \"OLD\" }"),
      new Format("url:password", true, "postgres://app:OLD@db:5432/shop?sslmode=require"),
      new Format("url:password", true, "jdbc:postgresql://db/shop?user=app&password=OLD&ssl=true"),
      new Format("json:url url:password", true, "{\"url\":\"amqp:\\/\\/app:OLD@mq\\/\"}"),
      new Format("env:URL url:password", true, "A=1\nURL=postgres://app:OLD@db/shop\nB=2"),
      new Format("env:TOKEN", false, "\ufeffA=1\r\nexport TOKEN=OLD # live\r\nB='2'\r\n"),
      new Format("env:TOKEN", false, "TOKEN='OLD'\nB=\"2\"\n"),
      new Format("env:TOKEN", false, "TOKEN=\"OLD\"\nB='2'\n"),
      new Format("shell:URL url:password", true, "A=1\nURL=\"postgres://app:OLD@db/shop?a=1&b=2\"\n"),
      new Format("env:CONFIG json:token", false, "A=1\nCONFIG='{\"token\": \"OLD\"}'\n"),
      new Format("yaml:token", true, "a: 1\ntoken: OLD # live\nb: [2]\n"),
      new Format("yaml:token", true, "{a: 1, token: 'OLD'}\n"),
      new Format("yaml:url url:password", true, "a: 1\nurl: \"postgres://app:OLD@db/shop\"\n"),
      new Format("ini:secret", false, "[default]\nsecret = OLD\nregion = eu\n"),
      new Format("ini:url url:password", false, "[default]\nurl = postgresql://app:OLD@db/shop\n"),
      new Format("json:auth base64:text login:password", false,
          "{\"auth\":\"" + Base64.getEncoder().encodeToString(("ci:" + OLD).getBytes(UTF_8)) + "\"}"));

  private static List<String> values() {
    Random random = new Random(Long.getLong("spike.seed", 7));
    return Stream
        .generate(() -> random.ints(1 + random.nextInt(5), 0, PIECES.size()).mapToObj(PIECES::get)
            .collect(Collectors.joining()).strip())
        .filter(value -> !value.isEmpty()).limit(300).toList();
  }

  @Test
  void pythonReadsOnlyTheNewValueChanged(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("dotenv and yaml for python3", "python3", "-c", "import dotenv, yaml");
    List<String> cases = new ArrayList<>();
    for (Format format : FORMATS) {
      Sample sample = new Sample("config", format.text);
      Location location = sample.locate(OLD).orElseThrow(() -> new AssertionError(format));
      List<String> written = values().stream().flatMap(value -> location.write(sample.json(), value).map(json -> Sample
          .toJson(Map.of("way", format.way, "before", sample.text(), "after", sample.textIn(json), "value", value)))
          .stream()).toList();
      assertThat(written.size()).as(format.text)
          .isGreaterThanOrEqualTo(values().size() / (format.holdsAnyValue ? 1 : 30));
      cases.addAll(written);
    }

    Process python = new ProcessBuilder("python3", "../../scripts/test/read-rewritten.py",
        Files.write(directory.resolve("cases"), cases).toString()).redirectErrorStream(true).start();

    assertThat(new String(python.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(python.waitFor()).isZero();
  }

  /** Next.js and Vite use it. Unlike a shell, it also expands variables inside single quotes. */
  @Test
  void dotenvExpandReadsNewValue(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("dotenv-expand for node", "node", "-e", "require('dotenv-expand')");
    List<String> cases = new ArrayList<>();
    for (String text : List.of("TOKEN=OLD\n", "TOKEN='OLD'\n", "TOKEN=\"OLD\"\n")) {
      Sample sample = new Sample(".env", text);
      Location location = sample.locate(OLD).orElseThrow();
      Stream.concat(values().stream(), Stream.of("Xk9$mQ2vL8pZr4Tw", "a\\$-"))
          .forEach(value -> location.write(sample.json(), value)
              .ifPresent(json -> cases.add(Sample.toJson(Map.of("text", sample.textIn(json), "value", value)))));
    }
    assertThat(cases).hasSizeGreaterThan(values().size());

    Process node = new ProcessBuilder("node", "-e", """
        for (const line of require('fs').readFileSync(process.argv[1], 'utf8').trim().split('\\n')) {
          const {text, value} = JSON.parse(line);
          const {parsed} = require('dotenv-expand').expand({parsed: require('dotenv').parse(text), processEnv: {}});
          if (parsed.TOKEN !== value) console.log(line);
        }""", Files.write(directory.resolve("cases"), cases).toString()).redirectErrorStream(true).start();

    assertThat(new String(node.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(node.waitFor()).isZero();
  }

  @Test
  void javaReadsProperties() throws IOException {
    for (String value : values()) {
      Properties read = new Properties();
      read.load(new StringReader(
          new Sample("app.properties", "a=1\\\n  2\ndb.password = OLD\nb: 3\n").replace(OLD, value).orElseThrow()));
      assertThat(read).isEqualTo(Map.of("a", "12", "db.password", value, "b", "3"));
    }
  }
}
