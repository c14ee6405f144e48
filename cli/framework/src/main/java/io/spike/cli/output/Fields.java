package io.spike.cli.output;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds an object for {@link Renderer}. Fields keep their order and may be null. */
public final class Fields {

  private final Map<String, @Nullable Object> values = new LinkedHashMap<>();
  private final UnaryOperator<String> naming;

  public Fields() {
    this(UnaryOperator.identity());
  }

  /** {@code naming} transforms each field name, for example to lower case. */
  public Fields(UnaryOperator<String> naming) {
    this.naming = naming;
  }

  public Fields add(String name, @Nullable Object value) {
    values.put(naming.apply(name), value);
    return this;
  }

  Map<String, @Nullable Object> values() {
    return values;
  }
}
