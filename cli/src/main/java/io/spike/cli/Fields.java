package io.spike.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds an object for {@link Renderer}. Fields keep their order and may be null. */
public final class Fields {

  private final Map<String, @Nullable Object> values = new LinkedHashMap<>();
  private final UnaryOperator<String> naming;

  /** Uses field names as they are given. */
  public Fields() {
    this(UnaryOperator.identity());
  }

  /** Converts each field name with {@code naming}. */
  public Fields(UnaryOperator<String> naming) {
    this.naming = naming;
  }

  /** Appends a field. */
  public Fields add(String name, @Nullable Object value) {
    values.put(naming.apply(name), value);
    return this;
  }

  Map<String, @Nullable Object> values() {
    return values;
  }
}
