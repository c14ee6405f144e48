package io.spike.cli.config.model;

import io.spike.cli.output.Renderer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A changed field, with its values as JSON; null where it is not set.
 *
 * @param path such as {@code roles[ci].spiffeId}
 */
public record FieldChange(String path, @Nullable String before, @Nullable String after) {

  static List<FieldChange> between(Values before, Values after) {
    Map<String, String> old = new LinkedHashMap<>();
    Map<String, String> desired = new LinkedHashMap<>();
    flatten("", before.map(), old);
    flatten("", after.map(), desired);
    return Stream.concat(old.keySet().stream(), desired.keySet().stream()).distinct()
        .map(path -> new FieldChange(path, old.get(path), desired.get(path)))
        .filter(change -> !Objects.equals(change.before, change.after)).toList();
  }

  private static void flatten(String path, Object value, Map<String, String> leaves) {
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, member) -> flatten((path.isEmpty() ? "" : path + ".") + name, member, leaves));
    } else if (value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Map<?, ?> first
        && first.containsKey("name")) {
      for (Object element : list) {
        Values named = new Values((Map<?, ?>) element);
        flatten(path + "[" + named.text("name") + "]", named.without("name").map(), leaves);
      }
    } else {
      leaves.put(path, new String(Renderer.json(value), StandardCharsets.UTF_8));
    }
  }
}
