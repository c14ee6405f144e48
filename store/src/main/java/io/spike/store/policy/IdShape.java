package io.spike.store.policy;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The SPIFFE IDs that a login role can yield.
 *
 * @param prefix the literal start of each ID, without a trailing slash
 * @param segments the remaining segments, each with its possible values
 */
public record IdShape(String prefix, List<Segment> segments) {

  /** @param values null for any valid segment */
  public record Segment(@Nullable Set<String> values) {}

  public boolean contains(String id) {
    if (!id.startsWith(prefix)) {
      return false;
    }
    String[] rest = id.substring(prefix.length()).split("/", -1);
    return rest[0].isEmpty() && rest.length == segments.size() + 1
        && IntStream.range(0, segments.size()).allMatch(i -> {
          Set<String> values = segments.get(i).values;
          return values == null || values.contains(rest[i + 1]);
        });
  }
}
