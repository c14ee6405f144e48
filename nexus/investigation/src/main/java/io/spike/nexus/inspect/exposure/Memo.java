package io.spike.nexus.inspect.exposure;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Remembers what one scan has looked up in the store, because its steps ask for the same things. Not thread-safe. */
public final class Memo<K, V> {

  /** A few megabytes. A larger scan starts over, which costs only time. */
  private static final int MAX_ENTRIES = 10_000;

  private final Map<K, V> values = new HashMap<>();

  public V get(K key, Function<K, V> lookup) {
    V value = values.get(key);
    if (value == null) {
      value = lookup.apply(key);
      if (values.size() >= MAX_ENTRIES) {
        values.clear();
      }
      values.put(key, value);
    }
    return value;
  }
}
