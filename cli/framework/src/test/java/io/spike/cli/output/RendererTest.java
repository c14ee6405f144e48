package io.spike.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.output.Renderer.Style;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class RendererTest {

  private static final List<String> FRAGMENTS = List.of("a", "true", "1", " ", "\n", ": ", "- ", "#", "'", "\"", "\\",
      "\u00e4", "\033", "{", "|");

  @Test
  void yamlIsIndentedByTwoSpaces() {
    Fields document = new Fields().add("at", Instant.EPOCH).add("nodes",
        List.of(new Fields().add("use", Map.of("n", 1)).add("none", null)));

    assertThat(print(Format.YAML, Style.DEFAULT, document))
        .isEqualTo("at: 1970-01-01T00:00:00Z\nnodes:\n- use:\n    \"n\": 1\n  none: null\n");
  }

  @ParameterizedTest
  @EnumSource
  void randomDocumentsParseBackUnchanged(Style style) {
    Random random = new Random(35);
    Load parser = new Load(LoadSettings.builder().build());
    for (int i = 0; i < 300; i++) {
      Object document = Map.of("root", value(random, 3));
      String yaml = print(Format.YAML, style, document);

      assertThat(parser.loadFromString(yaml)).as(yaml).isEqualTo(document);
      assertThat(parser.loadFromString(print(Format.JSON, style, document))).isEqualTo(document);
      assertThat(print(Format.YAML, style, RawJson.of(Renderer.json(document)))).isEqualTo(yaml);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"JSON", "YAML"})
  void streamedListEqualsCompleteList(Format format) {
    for (List<Object> list : List.of(List.of(), List.<Object>of("a", Map.of("b", List.of(1, 2))))) {
      assertThat(render(format, Style.DEFAULT, renderer -> {
        list.forEach(element -> renderer.printListElement(element, RendererTest::noText));
        renderer.endList(RendererTest::noText);
      })).isEqualTo(print(format, Style.DEFAULT, list));
    }
  }

  @Test
  void jsonEscapesTerminalControlsExceptInSecretValues() {
    String text = "a" + (char) 0x9b;

    assertThat(print(Format.JSON, Style.DEFAULT, text)).isEqualTo("\"a\\u009b\"\n");
    assertThat(print(Format.JSON, Style.SECRET, text.getBytes(UTF_8))).isEqualTo("\"" + text + "\"\n");
  }

  @Test
  void csvQuotesCellsAndDisablesFormulas() {
    assertThat(
        render(Format.CSV, Style.DEFAULT,
            renderer -> renderer.printCsvLine(List.of("=1+1", "-2,3", "a\"b", "\t@x\r\n", ""))))
        .isEqualTo("'=1+1,\"'-2,3\",\"a\"\"b\",\\t@x\\r\\n,\r\n");
  }

  private static void noText() {
    throw new AssertionError("the text form was printed");
  }

  private static Object value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : 8)) {
      case 0 -> random.nextInt();
      case 1 -> random.nextBoolean();
      case 2, 3 -> string(random);
      case 4, 5 -> Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(4)).toList();
      default -> {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          map.put(string(random), value(random, depth - 1));
        }
        yield map;
      }
    };
  }

  private static String string(Random random) {
    return random.ints(random.nextInt(5), 0, FRAGMENTS.size()).mapToObj(FRAGMENTS::get).collect(Collectors.joining());
  }

  private static String print(Format format, Style style, Object document) {
    return render(format, style, renderer -> renderer.print(document, RendererTest::noText));
  }

  private static String render(Format format, Style style, Consumer<Renderer> action) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    // The console adds the escaping that commands print through.
    PrintStream out = new Console(InputStream.nullInputStream(), new PrintStream(bytes, false, UTF_8), System.err,
        Map.of(), Path.of(""), false, new ContextConnector()).out();
    action.accept(new Renderer(out, format, style));
    out.flush();
    return bytes.toString(UTF_8);
  }
}
