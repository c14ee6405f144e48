package io.spike.cli.importing.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names that a caller sees in the listings under one path. Vault matches a rule against a folder both with and without
 * its final slash, in an order that differs between releases.
 */
record ListAccess(VaultAcl acl, String root) {
  private static final String LIST = "list";

  /** What the rules say, read as patterns for folders. */
  PathSet intended() {
    return acl.possible(LIST, this::withSlash);
  }

  /** What any release may show. */
  PathSet possible() {
    return intended().union(acl.possible(LIST, this::withoutSlash));
  }

  /**
   * What every release shows. Here a visible secret also reveals the folders above it, so those must be visible in Vault
   * too, unless the rule spells them out.
   *
   * @param hasNames whether a glob matches an existing name; {@code list} is often granted on a secret, where it does nothing
   */
  PathSet granted(Predicate<PathGlob> hasNames) {
    List<AclRule> refusing = acl.refusing(LIST);
    PathSet listed = PathSet.of(acl.granting(LIST).flatMap(rule -> withSlash(rule.glob())
        .or(() -> withoutSlash(rule.glob()).filter(names -> rule.glob().isExact() && hasNames.test(names)))
        .flatMap(names -> PathRange.of(names)
            .without(refusing.stream().flatMap(other -> hidden(rule, names, other)).toList()))
        .flatMap(range -> range.without(range.exclusions().stream().map(PathGlob::deep).toList())).stream()));
    return PathSet.of(listed.ranges().stream().flatMap(range -> withKnownFolders(range, listed).stream()));
  }

  private Stream<PathGlob> hidden(AclRule rule, PathGlob names, AclRule other) {
    PathGlob refused = other.glob().widened();
    if (other.mayOverride(rule))
      return Stream.concat(withSlash(refused).stream(), withoutSlash(refused).stream());
    if (rule.glob().isExact())
      return Stream.empty();
    // 'a/*' does not match 'a', which leaves the top folder to a less specific rule.
    return withoutSlash(refused).flatMap(names.firstSegments(names.segments().size()).widened()::intersect)
        .filter(top -> acl.granting(LIST).noneMatch(
            own -> !other.mayOverride(own) && withoutSlash(own.glob()).filter(shown -> shown.covers(top)).isPresent()))
        .stream();
  }

  private static Optional<PathRange> withKnownFolders(PathRange range, PathSet listed) {
    List<GlobSegment> segments = new ArrayList<>(range.glob().segments());
    for (int i = 0; i < segments.size() - 1; i++) {
      if (segments.get(i).isWildcard() && !listed.covers(PathRange.of(range.glob().firstSegments(i + 1)))) {
        if (segments.get(i).equals(GlobSegment.ANY))
          return Optional.empty();
        segments.set(i, GlobSegment.literal(segments.get(i).text()));
      }
    }
    return PathRange.of(new PathGlob(segments, range.glob().isDeep())).without(range.exclusions());
  }

  private Optional<PathGlob> withSlash(PathGlob rule) {
    if (!rule.segments().getLast().text().isEmpty())
      return rule.isDeep() ? withoutSlash(rule) : Optional.empty();
    return (rule.isDeep() ? rule : rule.firstSegments(rule.segments().size() - 1).children()).relativeTo(root);
  }

  private Optional<PathGlob> withoutSlash(PathGlob rule) {
    return rule.children().relativeTo(root);
  }
}
