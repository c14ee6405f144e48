package io.spike.codegen;

import static java.util.stream.Collectors.joining;

import io.spike.codegen.JsonBinding.Field;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Writes the JSON Schema of each {@code @Json} record and the Javadoc of each endpoint, for the API reference. */
final class SchemaWriter {

  private final Javadoc javadoc;

  SchemaWriter(Javadoc javadoc) {
    this.javadoc = javadoc;
  }

  /** A JSON object with {@code schemas} by record name, and {@code endpoints} by class and constant name. */
  String document(List<JsonBinding> bindings, Collection<TypeElement> types) {
    Map<String, Object> schemas = new TreeMap<>();
    bindings.forEach(binding -> schemas.put(binding.name(), schema(binding)));
    Map<String, Object> endpoints = new TreeMap<>();
    for (TypeElement type : types) {
      Map<String, Object> constants = new LinkedHashMap<>();
      for (VariableElement field : ElementFilter.fieldsIn(type.getEnclosedElements())) {
        if (JsonBinding.simpleName(field.asType()).equals("Endpoint"))
          constants.put(field.getSimpleName().toString(), javadoc.description(field));
      }
      if (!constants.isEmpty())
        endpoints.put(type.toString(), constants);
    }
    return toJson(object("schemas", schemas, "endpoints", endpoints));
  }

  private Map<String, Object> schema(JsonBinding binding) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Field field : binding.fields()) {
      Map<String, Object> schema = schema(field.element().asType(), field.options().text("kind"));
      Map.of("oneOf", "enum", "min", "minimum", "max", "maximum", "pattern", "pattern").entrySet().stream()
          .sorted(Map.Entry.<String, String>comparingByKey().reversed()).forEach(names -> {
            Object value = field.options().values().get(names.getKey());
            if (value != null)
              schema.put(names.getValue(), value instanceof List ? field.options().texts(names.getKey()) : value);
          });
      String description = javadoc.parameter(binding.source(), field.component());
      if (!description.isEmpty())
        schema.put("description", description);
      properties.put(field.name(), schema);
    }
    Map<String, Object> schema = object("type", "object");
    if (binding.isStrict())
      schema.put("additionalProperties", false);
    List<String> required = binding.json().values().containsKey("required")
        ? binding.json().texts("required")
        : binding.fields().stream().filter(field -> !field.omitEmpty()).map(Field::name).toList();
    if (!required.isEmpty())
      schema.put("required", required);
    schema.put("properties", properties);
    return schema;
  }

  private static Map<String, Object> schema(TypeMirror type, String kind) {
    Map<String, Object> schema = switch (JsonBinding.simpleName(type)) {
      case "String", "ErrorCode" -> object("type", "string");
      case "long", "Long", "OptionalLong" -> object("type", "integer", "format", "int64");
      case "int" -> object("type", "integer");
      case "boolean", "Boolean" -> object("type", "boolean");
      case "Instant" -> object("type", "string", "format", "date-time");
      case "Position" -> object("type", "string", "pattern", "^[0-9]+\\.[0-9]+$");
      case "SecretValues" -> object("type", "object", "additionalProperties", object("type", "string"));
      case "List" -> object("type", "array", "items", schema(JsonBinding.elementType(type), kind));
      case "Map", "SortedMap" ->
        object("type", "object", "additionalProperties", schema(JsonBinding.elementType(type), kind));
      default -> type instanceof ArrayType ? byteArraySchema(kind) : declaredTypeSchema(JsonBinding.element(type));
    };
    if (!JsonBinding.isNullable(type))
      return schema;
    if (schema.containsKey("$ref"))
      return object("oneOf", List.of(schema, object("type", "null")));
    schema.computeIfPresent("type", (_, name) -> List.of(name, "null"));
    return schema;
  }

  private static Map<String, Object> byteArraySchema(String kind) {
    if (kind.equals("JSON_OBJECT"))
      return object("type", "object");
    return kind.startsWith("SHARD")
        ? object("type", "array", "items", object("type", "integer", "minimum", 0, "maximum", 255), "minItems", 32,
            "maxItems", 32)
        : object("type", "string", "contentEncoding", "base64");
  }

  private static Map<String, Object> declaredTypeSchema(TypeElement type) {
    return type.getKind() == ElementKind.ENUM
        ? object("type", "string", "enum",
            JsonBinding.enumConstants(type).stream().map(name -> name.toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList())
        : object("$ref", "#/components/schemas/" + JsonBinding.name(type));
  }

  private static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }

  private static String toJson(Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.entrySet().stream().map(each -> toJson(each.getKey()) + ": " + toJson(each.getValue()))
          .collect(joining(", ", "{", "}"));
      case List<?> list -> list.stream().map(SchemaWriter::toJson).collect(joining(", ", "[", "]"));
      case String text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      default -> value.toString();
    };
  }
}
