package io.spike.cli.importing.acl;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A union of path ranges. */
public record PathSet(List<PathRange> ranges) {
  static final PathSet EMPTY = new PathSet(List.of());

  /** Omits the ranges that another one covers. */
  static PathSet of(Stream<PathRange> all) {
    List<PathRange> kept = new ArrayList<>();
    all.forEach(range -> {
      if (!new PathSet(kept).covers(range)) {
        kept.removeIf(new PathSet(List.of(range))::covers);
        kept.add(range);
      }
    });
    return new PathSet(kept);
  }

  PathSet union(PathSet other) {
    return of(Stream.concat(ranges.stream(), other.ranges.stream()));
  }

  PathSet intersect(PathSet other) {
    return of(ranges.stream().flatMap(one -> other.ranges.stream().flatMap(each -> one.intersect(each).stream())));
  }

  boolean mayContain(String path) {
    return ranges.stream().anyMatch(range -> range.mayContain(path));
  }

  /** False if in doubt. */
  public boolean covers(PathRange wanted) {
    return missingFrom(wanted).isEmpty();
  }

  /** Globs that include every wanted path that this set lacks. */
  List<PathGlob> missingFrom(PathRange wanted) {
    PathGlob glob = wanted.glob();
    if (wanted.excludes(glob))
      return List.of();
    // Any covering range will do, because the others get their turn on what it excludes.
    return ranges.stream().filter(range -> range.glob().covers(glob) && !range.excludes(glob))
        .min(Comparator.comparingInt(range -> range.exclusions().size()))
        .map(range -> range.exclusions().stream().filter(hole -> !wanted.excludes(hole) && hole.overlaps(glob))
            .flatMap(hole -> hole.intersect(glob).or(() -> hole.intersect(glob.widened()))
                .map(part -> missingFrom(new PathRange(part, wanted.exclusions()))).orElse(List.of(glob)).stream())
            .toList())
        .orElse(List.of(glob));
  }
}
