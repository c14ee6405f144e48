package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A map with known fields. Its normal form has every field with a declared default, and no other empty field. */
public record ObjectType(List<Field> fields) implements FieldType {

  public static final ObjectType EMPTY = new ObjectType(List.of());
  public static final ObjectType NAMED = EMPTY.required(TEXT, "name");
  /** Belongs to a tenant, or without that field to the system tenant. */
  public static final ObjectType IN_TENANT = EMPTY.optional(TEXT, "tenant");

  private static final Set<Object> EMPTY_VALUES = Set.of("", 0L, false, List.of(), Map.of());

  public record Field(String name, FieldType type, boolean isRequired, @Nullable Object defaultValue) {}

  public ObjectType required(FieldType type, String... names) {
    return with(Stream.of(names).map(name -> new Field(name, type, true, null)));
  }

  public ObjectType optional(FieldType type, String... names) {
    return with(Stream.of(names).map(name -> new Field(name, type, false, null)));
  }

  public ObjectType withDefault(FieldType type, String name, Object value) {
    return with(Stream.of(new Field(name, type, false, value)));
  }

  private ObjectType with(Stream<Field> more) {
    return new ObjectType(Stream.concat(fields.stream(), more).toList());
  }

  @Override
  public Map<String, Object> normalize(String path, @Nullable Object value) throws CommandException {
    if (!(value instanceof Map<?, ?> given))
      throw CommandException.usage(path + " must be a map.");
    String prefix = path.isEmpty() ? "" : path + ".";
    List<String> names = fields.stream().map(Field::name).toList();
    for (Object name : given.keySet()) {
      if (!names.contains(String.valueOf(name)))
        throw CommandException
            .usage("unknown field '" + prefix + name + "'; the fields are " + String.join(", ", names) + ".");
    }
    Map<String, Object> normal = new LinkedHashMap<>();
    for (Field field : fields) {
      Object member = given.containsKey(field.name)
          ? field.type.normalize(prefix + field.name, given.get(field.name))
          : field.defaultValue;
      if (member != null && (field.defaultValue != null || !EMPTY_VALUES.contains(member)))
        normal.put(field.name, member);
      else if (field.isRequired)
        throw CommandException.usage(prefix + field.name + " is required, and must not be empty.");
    }
    return normal;
  }

  @Override
  public Map<String, Object> jsonSchema() {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Field field : fields) {
      Map<String, Object> schema = new TreeMap<>(field.type.jsonSchema());
      if (field.defaultValue != null)
        schema.put("default", field.defaultValue);
      properties.put(field.name, schema);
    }
    return new TreeMap<>(Map.of("type", "object", "additionalProperties", false, "properties", properties,
        "required", fields.stream().filter(Field::isRequired).map(Field::name).toList()));
  }
}
