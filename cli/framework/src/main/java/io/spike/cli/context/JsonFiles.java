package io.spike.cli.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Renderer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes the CLI's own JSON files. Errors never quote a value. */
public final class JsonFiles {

  private JsonFiles() {}

  /** The members of the file's object; none if the file is missing or empty. Throws {@link IllegalArgumentException} if malformed. */
  public static Map<String, RawJson> read(Path file) throws CommandException {
    String text = Files.exists(file) ? TextFile.read(file, file.toString()) : "";
    try {
      return text.isBlank() ? Map.of() : members(RawJson.parse(text.getBytes(UTF_8)), "its content");
    } catch (BadMessageException _) {
      throw new IllegalArgumentException("it is not valid JSON");
    }
  }

  public static Map<String, RawJson> members(@Nullable RawJson json, String what) {
    if (json == null || !json.isObject())
      throw new IllegalArgumentException(what + " must be a JSON object");
    json.conflictingName().ifPresent(name -> {
      throw new IllegalArgumentException(what + " has '" + name + "' twice");
    });
    return json.members();
  }

  public static String string(@Nullable RawJson json, String field) {
    if (json == null || !json.isString())
      throw new IllegalArgumentException("'" + field + "' must be a string");
    return json.text();
  }

  /** Replaces the file atomically with one that only its owner can read. A symbolic link to it stays intact. */
  static void write(Path file, Object document, Console console) throws CommandException {
    try {
      Path target = Files.exists(file) ? file.toRealPath() : file;
      OutputTarget.writePrivate(target.toString(), console, format(document).getBytes(UTF_8));
    } catch (IOException e) {
      throw CommandException.usage("the file '" + file + "' cannot be written: " + e.getMessage() + ".");
    }
  }

  public static String format(Object document) {
    return new String(JsonText.indented(Renderer.json(document), 2), UTF_8) + "\n";
  }

  public static int number(@Nullable RawJson json, String field) {
    String text = json == null ? "" : new String(json.bytes(), UTF_8);
    if (!text.matches("[0-9]{1,9}"))
      throw new IllegalArgumentException("'" + field + "' must be a whole number");
    return Integer.parseInt(text);
  }

  public static List<RawJson> elements(@Nullable RawJson json, String field) {
    if (json == null || !json.isArray() || json.elements().isEmpty())
      throw new IllegalArgumentException("'" + field + "' must be an array that is not empty");
    return json.elements();
  }
}
