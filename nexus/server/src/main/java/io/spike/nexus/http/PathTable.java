package io.spike.nexus.http;

import io.spike.nexus.call.Failure;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An API's routing table of exact, case-sensitive paths and {@link PathPattern}s. Exact paths take precedence, then
 * patterns in the order given. Immutable.
 *
 * @param <T> the value for a path, usually routes by method
 */
public final class PathTable<T> {

  private final Map<String, Found<T>> exact = new HashMap<>();
  private final Map<PathPattern, T> patterns = new LinkedHashMap<>();

  /** A match, with the values of its path variables by name. */
  public record Found<T>(T value, Map<String, String> variables) {}

  public PathTable(Map<String, T> byPath) {
    byPath.forEach((path, value) -> {
      if (path.indexOf('{') < 0) {
        exact.put(path, new Found<>(value, Map.of()));
      } else {
        patterns.put(PathPattern.of(path), value);
      }
    });
  }

  /** Looks up {@code path}, as sent; fails with 400 if a variable cannot be decoded. */
  public Optional<Found<T>> find(String path) throws Failure {
    Found<T> exactMatch = exact.get(path);
    if (exactMatch != null) {
      return Optional.of(exactMatch);
    }
    for (Map.Entry<PathPattern, T> each : patterns.entrySet()) {
      Optional<Map<String, String>> variables = each.getKey().match(path);
      if (variables.isPresent()) {
        return Optional.of(new Found<>(each.getValue(), variables.get()));
      }
    }
    return Optional.empty();
  }
}
