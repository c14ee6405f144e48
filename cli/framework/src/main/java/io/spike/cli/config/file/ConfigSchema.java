package io.spike.cli.config.file;

import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.FieldType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON Schema of a configuration document, built from the types that the reader validates with. */
public final class ConfigSchema {

  private ConfigSchema() {}

  public static String text() {
    List<Map<String, Object>> kinds = Kinds.ALL.stream()
        .map(kind -> kind.type().required(FieldType.oneOf(kind.name()), "kind").jsonSchema()).toList();
    Map<String, String> object = Map.of("$ref", "#/definitions/object");
    return ConfigWriter.indentedJson(
        new TreeMap<>(Map.of("$schema", "http://json-schema.org/draft-07/schema#", "title", "SPIKE configuration",
            "anyOf", List.of(object, new TreeMap<>(Map.of("type", "array", "items", object))),
            "definitions", Map.of("object", Map.of("oneOf", kinds)))));
  }
}
