package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values that a field accepts. */
public sealed interface FieldType
    permits ObjectType, FieldType.Text, FieldType.NonEmptyText, FieldType.Count, FieldType.Toggle, FieldType.ListOf,
    FieldType.MapOf {

  FieldType TEXT = new Text(List.of());
  /** For an optional field whose absence gives more access, so that a template's unset variable is an error. */
  FieldType NON_EMPTY_TEXT = new NonEmptyText();
  FieldType COUNT = new Count(Long.MAX_VALUE);
  FieldType TOGGLE = new Toggle();
  FieldType TEXT_LIST = new ListOf(TEXT, false);
  FieldType TEXT_SET = new ListOf(TEXT, true);

  /** Returns the form in which values that mean the same are equal. Errors name {@code path} and never the value. */
  Object normalize(String path, @Nullable Object value) throws CommandException;

  Map<String, Object> jsonSchema();

  static FieldType oneOf(String... choices) {
    return new Text(List.of(choices));
  }

  /** @param choices empty for any string */
  record Text(List<String> choices) implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      if (!(value instanceof String text))
        throw CommandException.usage(path + " must be a string; write it in quotes.");
      if (!choices.isEmpty() && !choices.contains(text))
        throw CommandException.usage(path + " must be one of: " + String.join(", ", choices) + ".");
      return text;
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return choices.isEmpty() ? Map.of("type", "string") : Map.of("enum", choices);
    }
  }

  record NonEmptyText() implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      if ("".equals(value))
        throw CommandException.usage(path + " is empty; give it a value, or remove the field.");
      return TEXT.normalize(path, value);
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return new TreeMap<>(Map.of("type", "string", "minLength", 1));
    }
  }

  record Count(long max) implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      long number = value instanceof Integer small
          ? small.longValue()
          : value instanceof Long large ? large.longValue() : -1;
      if (number < 0 || number > max)
        throw CommandException.usage(path + " must be a whole number from 0"
            + (max == Long.MAX_VALUE ? "" : " to " + max) + ", without quotes or a unit.");
      return number;
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return new TreeMap<>(Map.of("type", "integer", "minimum", 0, "maximum", max));
    }
  }

  record Toggle() implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      if (value instanceof Boolean toggle)
        return toggle;
      throw CommandException.usage(path + " must be true or false.");
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return Map.of("type", "boolean");
    }
  }

  record ListOf(FieldType element, boolean isUnordered) implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      if (!(value instanceof List<?> list))
        throw CommandException.usage(path + " must be a list.");
      List<Object> elements = new ArrayList<>();
      for (Object each : list) {
        elements.add(element.normalize(path + "[" + elements.size() + "]", each));
      }
      if (isUnordered) {
        if (Set.copyOf(elements).size() < elements.size())
          throw CommandException.usage(path + " has the same entry twice; keep one.");
        elements.sort(Comparator.comparing(Object::toString));
      }
      return elements;
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return new TreeMap<>(Map.of("type", "array", "items", element.jsonSchema(), "uniqueItems", isUnordered));
    }
  }

  record MapOf(FieldType element) implements FieldType {
    @Override
    public Object normalize(String path, @Nullable Object value) throws CommandException {
      if (!(value instanceof Map<?, ?> map))
        throw CommandException.usage(path + " must be a map.");
      Map<String, Object> entries = new TreeMap<>();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String key = (String) TEXT.normalize("each key of " + path, entry.getKey());
        entries.put(key, element.normalize(path + "." + key, entry.getValue()));
      }
      return entries;
    }

    @Override
    public Map<String, Object> jsonSchema() {
      return new TreeMap<>(Map.of("type", "object", "additionalProperties", element.jsonSchema()));
    }
  }
}
