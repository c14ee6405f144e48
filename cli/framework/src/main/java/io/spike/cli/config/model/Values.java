package io.spike.cli.config.model;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Renderer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Typed access to validated fields. An absent field reads as empty. */
public record Values(Map<?, ?> map) {

  public static final Values NONE = new Values(Map.of());

  /** The JSON fields of an API message. */
  public static <T> Values of(Class<T> type, T message) {
    return new Values((Map<?, ?>) parse(RawJson.of(Codecs.of(type).encode(message))));
  }

  private static Object parse(RawJson json) {
    if (json.isString())
      return json.text();
    if (json.isArray())
      return json.elements().stream().map(Values::parse).toList();
    if (json.isObject())
      return json.members().entrySet().stream().filter(member -> !member.getValue().isNull())
          .collect(Collectors.toMap(Map.Entry::getKey, member -> parse(member.getValue())));
    String literal = new String(json.bytes(), StandardCharsets.UTF_8);
    return switch (literal) {
      case "true", "false" -> Boolean.valueOf(literal);
      default -> Long.valueOf(literal);
    };
  }

  public <T> T toMessage(Class<T> type) throws CommandException {
    try {
      return Codecs.of(type).decode(Renderer.json(map));
    } catch (BadMessageException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  public String text(String name) {
    return map.get(name) instanceof String text ? text : "";
  }

  public long number(String name) {
    return map.get(name) instanceof Long number ? number : 0;
  }

  public boolean isTrue(String name) {
    return Boolean.TRUE.equals(map.get(name));
  }

  public List<String> texts(String name) {
    return map.get(name) instanceof List<?> list ? list.stream().map(String.class::cast).toList() : List.of();
  }

  public Values object(String name) {
    return map.get(name) instanceof Map<?, ?> fields ? new Values(fields) : NONE;
  }

  public Values with(String name, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>(map);
    copy.put(name, value);
    return new Values(copy);
  }

  public Values without(String... names) {
    Map<Object, Object> copy = new LinkedHashMap<>(map);
    List.of(names).forEach(copy::remove);
    return new Values(copy);
  }
}
