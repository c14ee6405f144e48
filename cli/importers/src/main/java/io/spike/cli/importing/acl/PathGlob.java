package io.spike.cli.importing.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A path with Vault's wildcards, and with variables that depend on the caller.
 *
 * @param isDeep whether the last segment, a wildcard, also matches everything below it
 */
public record PathGlob(List<GlobSegment> segments, boolean isDeep) {
  private static final Pattern REGEX_WILDCARD = Pattern.compile("(\\[\\^/][+*]|\\.\\*)$");

  /** Parses the path of a rule: {@code +} is one segment, and a final {@code *} is any text. */
  public static PathGlob parse(String path) {
    boolean isDeep = path.endsWith("*");
    List<GlobSegment> segments = new ArrayList<>(Stream.of(path.split("/", -1))
        .map(text -> text.equals("+") ? GlobSegment.ANY : GlobSegment.literalOrVariable(text)).toList());
    if (isDeep)
      segments.add(new GlobSegment(GlobSegment.Kind.PREFIX, segments.removeLast().text().replaceFirst("\\*\\z", "")));
    return new PathGlob(segments, isDeep);
  }

  public static PathGlob literal(String path) {
    return new PathGlob(Stream.of(path.split("/", -1)).map(GlobSegment::literal).toList(), false);
  }

  /** @param folder empty, or with a final slash, as in all methods here */
  public static PathGlob below(String folder) {
    return parse("*").inside(folder);
  }

  /** The inverse of {@link #toRegex}; empty for any other pattern. */
  public static Optional<PathGlob> ofRegex(String pattern) {
    List<GlobSegment> segments = new ArrayList<>();
    for (String part : pattern.replaceAll("^\\^|\\$$", "").split("(?<!\\[\\^)/", -1)) {
      Matcher wildcard = REGEX_WILDCARD.matcher(part);
      String text = wildcard.replaceFirst("").replaceAll("\\\\(.)", "$1");
      if (wildcard.find(0))
        segments.add(new GlobSegment(GlobSegment.Kind.PREFIX, text));
      else
        segments.add(text.equals(part) ? GlobSegment.literalOrVariable(text) : GlobSegment.literal(text));
    }
    return Optional.of(new PathGlob(segments, pattern.endsWith(".*$"))).filter(glob -> glob.toRegex().equals(pattern));
  }

  /** Import receipts depend on the exact output. */
  public static String escapeRegex(String text) {
    return com.google.re2j.Pattern.quote(text);
  }

  public String toRegex() {
    return "^" + format(GlobSegment::toRegex, escapeRegex(segments.getLast().text()) + ".*") + "$";
  }

  @Override
  public String toString() {
    return format(GlobSegment::toString, segments.getLast().text() + "*");
  }

  private String format(Function<GlobSegment, String> segment, String deepEnd) {
    List<String> parts = new ArrayList<>(segments.stream().map(segment).toList());
    if (isDeep)
      parts.set(parts.size() - 1, deepEnd);
    return String.join("/", parts);
  }

  /** The text with which every match starts. */
  public String literalPrefix() {
    PathGlob widened = widened();
    return widened.segments.stream().limit(widened.firstWildcard() + 1L).map(GlobSegment::text)
        .collect(Collectors.joining("/"));
  }

  /** The number of segments if it has none. */
  int firstWildcard() {
    return (int) segments.stream().takeWhile(segment -> !segment.isWildcard()).count();
  }

  /** Whether it is one path for each caller. */
  boolean isExact() {
    return firstWildcard() == segments.size();
  }

  boolean hasVariables() {
    return segments.stream().anyMatch(segment -> segment.kind() == GlobSegment.Kind.VARIABLE);
  }

  /** What it matches for any caller. */
  PathGlob widened() {
    return hasVariables() ? new PathGlob(segments.stream().map(GlobSegment::widened).toList(), isDeep) : this;
  }

  /** Whether it matches all that {@code other} does, for every caller. */
  public boolean covers(PathGlob other) {
    boolean fits = isDeep
        ? other.segments.size() >= segments.size()
        : !other.isDeep && other.segments.size() == segments.size();
    for (int i = 0; fits && i < segments.size(); i++) {
      fits = segments.get(i).covers(other.segments.get(i));
    }
    return fits;
  }

  /** Whether a path matches both, for some caller. */
  public boolean overlaps(PathGlob other) {
    return widened().intersect(other.widened()).isPresent();
  }

  /** Also empty if only some callers have a path that matches both. */
  Optional<PathGlob> intersect(PathGlob other) {
    if (segments.size() > other.segments.size())
      return other.intersect(this);
    if (!isDeep && segments.size() < other.segments.size())
      return Optional.empty();
    List<GlobSegment> common = new ArrayList<>(other.segments);
    for (int i = 0; i < segments.size(); i++) {
      if (common.get(i).covers(segments.get(i)))
        common.set(i, segments.get(i));
      else if (!segments.get(i).covers(common.get(i)))
        return Optional.empty();
    }
    return Optional.of(new PathGlob(common, isDeep && other.isDeep));
  }

  public PathGlob inside(String folder) {
    List<GlobSegment> start = literal(folder).segments;
    return new PathGlob(Stream.concat(start.stream().limit(start.size() - 1L), segments.stream()).toList(), isDeep);
  }

  /** The inverse of {@link #inside}; empty if it matches nothing there. */
  Optional<PathGlob> relativeTo(String folder) {
    PathGlob all = below(folder);
    return intersect(all)
        .map(part -> new PathGlob(part.segments.subList(all.segments.size() - 1, part.segments.size()), part.isDeep))
        .filter(part -> !part.segments.contains(GlobSegment.literal("")));
  }

  /** Its first segments, without what is below them. */
  PathGlob firstSegments(int count) {
    return new PathGlob(segments.subList(0, count), false);
  }

  /** The names directly below its matches. */
  PathGlob children() {
    return new PathGlob(Stream.concat(segments.stream(), Stream.of(GlobSegment.ANY)).toList(), isDeep);
  }

  /** For a glob that ends in a wildcard: its matches, and everything below them. */
  PathGlob deep() {
    return new PathGlob(segments, true);
  }
}
