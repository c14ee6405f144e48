package io.spike.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.SecretValues;
import io.spike.api.text.Printable;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints a command's result in the requested format. The command supplies a document, and an action that prints the
 * human-readable form, usually a {@link Table}.
 *
 * <p>A document is a {@link RawJson} (typically an encoded API response), {@link Fields}, a map, a list, a whole number, a
 * boolean, an {@link Instant} or null; any other object is printed as a string. Secret values are passed as
 * {@link SecretValues} or UTF-8 {@code byte[]}, with {@link Style#SECRET}.
 */
public final class Renderer {

  /** The layout of JSON. */
  public enum Style {
    DEFAULT(2),
    /** Go SPIKE's layout for secret values. It is written as bytes, so that no value becomes a string. */
    SECRET(4),
    /** On one line. */
    COMPACT(0);

    private final int indent;

    Style(int indent) {
      this.indent = indent;
    }
  }

  private final PrintStream out;
  private final Format format;
  private final Style style;
  private boolean listStarted;

  /** Uses the default style. {@code out} is the console's stream, which escapes control characters in text. */
  public Renderer(PrintStream out, Format format) {
    this(out, format, Style.DEFAULT);
  }

  public Renderer(PrintStream out, Format format, Style style) {
    this.out = out;
    this.format = format;
    this.style = style;
  }

  /** Prints a complete result. */
  public void print(Object document, Runnable text) {
    print(document, document, text);
  }

  /** Prints a complete result whose JSON and YAML forms have different fields. */
  public void print(Object json, Object yaml, Runnable text) {
    switch (format) {
      case JSON -> printJson(json, style.indent);
      case YAML -> out.print(YamlText.of(yaml));
      case HUMAN, CSV -> text.run();
    }
  }

  /** Prints one record of a stream: a line of JSON, or an item of a YAML list. */
  public void printRecord(Object document, Runnable text) {
    if (format == Format.JSON) {
      printJson(document, 0);
    } else {
      print(List.of(document), text);
    }
  }

  /** Prints one element of a list as it arrives; {@link #endList} completes the list. */
  public void printListElement(Object document, Runnable text) {
    if (format == Format.JSON) {
      String json = "\n" + new String(JsonText.indented(json(document), style.indent), UTF_8);
      out.print((listStarted ? "," : "[") + json.replace("\n", "\n" + " ".repeat(style.indent)));
    } else {
      print(List.of(document), text);
    }
    listStarted = true;
  }

  /** Ends a list; {@code emptyText} prints the human-readable form of an empty one. */
  public void endList(Runnable emptyText) {
    if (!listStarted) {
      print(List.of(), emptyText);
    } else if (format == Format.JSON) {
      out.print("\n]\n");
    }
  }

  /** Prints one line of CSV (RFC 4180), as bytes because the console would escape the line ending. */
  public void printCsvLine(List<String> cells) {
    out.writeBytes(cells.stream().map(Renderer::csvCell).collect(Collectors.joining(",", "", "\r\n")).getBytes(UTF_8));
  }

  /** A leading apostrophe keeps a spreadsheet from evaluating the cell as a formula. */
  private static String csvCell(String cell) {
    String text = Printable.line(cell);
    String safe = text.matches("[=+@-].*") ? "'" + text : text;
    return safe.matches(".*[\",].*") ? "\"" + safe.replace("\"", "\"\"") + "\"" : safe;
  }

  /** Returns a scalar as text; null is empty. */
  public static String text(@Nullable Object value) {
    return value == null ? "" : value instanceof Instant time ? GoTime.format(time) : value.toString();
  }

  public static byte[] json(Object document) {
    return write(new JsonOutput(), document).finish();
  }

  public static String yaml(Object document) {
    return YamlText.of(document);
  }

  private void printJson(Object document, int indent) {
    byte[] compact = json(document);
    byte[] json = indent == 0 ? compact : JsonText.indented(compact, indent);
    if (style == Style.SECRET) {
      out.write(json, 0, json.length);
    } else {
      out.print(new String(json, UTF_8));
    }
    out.write('\n');
    Arrays.fill(compact, (byte) 0);
    Arrays.fill(json, (byte) 0);
  }

  private static JsonOutput write(JsonOutput json, @Nullable Object value) {
    return switch (value) {
      case null -> json.nullValue();
      case Boolean bool -> json.bool(bool);
      case Number number -> json.number(number.longValue());
      case byte[] utf8 -> json.utf8(utf8);
      case RawJson raw -> json.raw(raw);
      case SecretValues values -> {
        try (RawJson encoded = RawJson.of(ValuesJson.encode(values))) {
          yield json.raw(encoded);
        }
      }
      case Fields fields -> write(json, fields.values());
      case Map<?, ?> map -> {
        json.beginObject();
        map.forEach((name, field) -> write(json.name(text(name)), field));
        yield json.endObject();
      }
      case List<?> list -> {
        json.beginArray();
        list.forEach(element -> write(json, element));
        yield json.endArray();
      }
      default -> json.string(text(value));
    };
  }
}
