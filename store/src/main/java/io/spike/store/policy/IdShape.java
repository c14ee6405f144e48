package io.spike.store.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  public static IdShape of(String id) {
    return new IdShape(id, List.of());
  }

  /** Whether it has only one ID. */
  public boolean isSingle() {
    return segments.stream().map(Segment::values).allMatch(values -> values != null && values.size() == 1);
  }

  /** Its shortest ID. It must have one. */
  public String example() {
    return prefix + segments.stream().map(Segment::values)
        .map(values -> "/" + (values == null
            ? "x"
            : values.stream().sorted().min(Comparator.comparingInt(String::length)).orElseThrow()))
        .collect(Collectors.joining());
  }

  /** An RE2 pattern that matches exactly its IDs. It must have one. */
  public String toPattern() {
    StringBuilder pattern = new StringBuilder("^").append(Literals.quote(prefix));
    for (Segment segment : segments) {
      Set<String> values = segment.values();
      String choices = values == null
          ? "[^/]+"
          : values.stream().sorted().map(Literals::quote).collect(Collectors.joining("|"));
      pattern.append('/').append(values != null && values.size() > 1 ? "(" + choices + ")" : choices);
    }
    return pattern.append('$').toString();
  }

  /** The reverse of {@link #toPattern}; empty for a pattern that it cannot have written. */
  public static Optional<IdShape> ofPattern(String pattern) {
    String start = "^spiffe://";
    if (!pattern.startsWith(start) || !pattern.endsWith("$")) {
      return Optional.empty();
    }
    String[] texts = pattern.substring(start.length(), pattern.length() - 1).replace("[^/]+", "*")
        .replaceAll("[\\\\()]", "").split("/", -1);
    IdShape shape = new IdShape("spiffe://" + texts[0], Stream.of(texts).skip(1)
        .map(text -> new Segment(text.equals("*") ? null : Set.copyOf(List.of(text.split("\\|", -1))))).toList());
    return Optional.of(shape).filter(_ -> shape.toPattern().equals(pattern));
  }

  /** Whether the two have an ID in common. */
  public boolean overlaps(IdShape other) {
    if (!prefix.startsWith(other.prefix) && !other.prefix.startsWith(prefix)) {
      return false;
    }
    List<Segment> own = allSegments();
    List<Segment> others = other.allSegments();
    return own.size() == others.size() && IntStream.range(0, own.size()).allMatch(i -> {
      Set<String> one = own.get(i).values();
      Set<String> two = others.get(i).values();
      return one == null || two == null || one.stream().anyMatch(two::contains);
    });
  }

  private List<Segment> allSegments() {
    return Stream.concat(Stream.of(prefix.split("/", -1)).map(text -> new Segment(Set.of(text))), segments.stream())
        .toList();
  }
}
