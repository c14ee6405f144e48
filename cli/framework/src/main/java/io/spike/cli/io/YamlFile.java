package io.spike.cli.io;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/** Reads the mappings in a YAML or JSON text. Errors name the line and never quote it. */
public final class YamlFile {

  /** One mapping; {@code location} is the file and the line where it starts, for error messages. */
  public record Mapping(String location, Map<?, ?> fields) {}

  private YamlFile() {}

  /**
   * Each document that is a mapping, and each element of a document that is a list; at least one. Empty documents are skipped.
   *
   * @param file the name to use in errors
   * @param what a mapping describes, such as "a policy"
   */
  public static List<Mapping> mappings(String file, String text, String what) throws CommandException {
    TextFile.requireDecrypted(file, text);
    List<Mapping> mappings = new ArrayList<>();
    try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(),
        YamlToJson.convertSettings(file, text))) {
      while (json.nextToken() != null) {
        boolean startsDocumentList = json.currentToken() == JsonToken.START_ARRAY
            && json.streamReadContext().getParent().inRoot();
        if (startsDocumentList || json.currentToken() == JsonToken.END_ARRAY)
          continue;
        String location = location(file, json);
        Object value = readValue(file, json);
        if (value instanceof Map<?, ?> fields) {
          mappings.add(new Mapping(location, fields));
        } else if (value != null) {
          throw CommandException.usage(location + ": " + what + " must be a map of fields.");
        }
      }
    } catch (StreamConstraintsException _) {
      throw CommandException.usage(file + ": a name, string or number is too long, or the nesting is too deep.");
    }
    if (mappings.isEmpty())
      throw CommandException.usage(file + ": is empty; expected " + what + ".");
    return mappings;
  }

  private static @Nullable Object readValue(String file, JsonParser json) throws CommandException {
    return switch (json.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
          if (fields.containsKey(name))
            throw CommandException.usage(location(file, json) + ": invalid YAML: found duplicate key " + name + ".");
          json.nextToken();
          fields.put(name, readValue(file, json));
        }
        yield fields;
      }
      case START_ARRAY -> {
        List<@Nullable Object> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
          elements.add(readValue(file, json));
        }
        yield elements;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getNumberValue();
      case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
      case VALUE_NULL -> null;
      default -> json.getString();
    };
  }

  private static String location(String file, JsonParser json) {
    return file + ", line " + json.currentTokenLocation().getLineNr();
  }
}
