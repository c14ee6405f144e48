package io.spike.cli.importing.acl;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths that match one glob and none of some others, which is what one policy can grant. */
public record PathRange(PathGlob glob, List<PathGlob> exclusions) {
  public static PathRange of(PathGlob glob) {
    return new PathRange(glob, List.of());
  }

  /** Empty if nothing remains. */
  public Optional<PathRange> without(Collection<PathGlob> more) {
    List<PathGlob> all = Stream.concat(exclusions.stream(), more.stream())
        .flatMap(each -> each.intersect(glob.widened()).stream()).distinct().toList();
    if (all.stream().anyMatch(each -> each.covers(glob)))
      return Optional.empty();
    return Optional.of(new PathRange(glob,
        all.stream().filter(each -> all.stream().noneMatch(other -> other.covers(each) && !other.equals(each)))
            .sorted(Comparator.comparing(PathGlob::toString)).toList()));
  }

  Optional<PathRange> intersect(PathRange other) {
    return glob.intersect(other.glob).flatMap(common -> new PathRange(common, exclusions).without(other.exclusions));
  }

  /** Whether some caller has this path. */
  public boolean mayContain(String path) {
    PathGlob one = PathGlob.literal(path);
    return glob.widened().covers(one) && !excludes(one);
  }

  /** Its part in these paths, for any caller. */
  public Optional<PathRange> within(PathGlob paths) {
    return glob.widened().intersect(paths).flatMap(common -> of(common).without(exclusions));
  }

  /** The paths that it {@linkplain #mayContain may contain}. */
  public Stream<String> select(NavigableSet<String> paths) {
    String prefix = glob.literalPrefix();
    return Stream.iterate(paths.ceiling(prefix), path -> path != null && path.startsWith(prefix), paths::higher)
        .filter(this::mayContain);
  }

  boolean excludes(PathGlob part) {
    return exclusions.stream().anyMatch(each -> each.covers(part));
  }

  public PathRange inside(String folder) {
    return new PathRange(glob.inside(folder), exclusions.stream().map(each -> each.inside(folder)).toList());
  }
}
