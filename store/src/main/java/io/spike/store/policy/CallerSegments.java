package io.spike.store.policy;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.spike.api.access.EscapedIds;
import io.spike.store.cluster.FeatureLevel;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a path pattern, written {@code {{name}}}, that must equal a named group of the SPIFFE ID pattern. The
 * captured text is compared with one segment of the path and never becomes part of a pattern, so a caller can only narrow
 * the {@linkplain #widen widened pattern}. With {@code {{name|unescape}}}, the group must equal the segment's
 * {@linkplain EscapedIds#escape escaped form}. Immutable.
 */
public final class CallerSegments {

  private static final String ANY_SEGMENT = "[^/]+";
  private static final Pattern REFERENCE = Pattern.compile("\\{\\{(\\w+)(?:\\|unescape)?\\}\\}");
  /** A reference, any one segment or literal text, and what ends it. */
  private static final Pattern FIXED_SEGMENT = Pattern
      .compile(
          "^(?:\\{\\{(\\w+)(\\|unescape)?\\}\\}|\\[\\^/\\]\\+|(?:[^/\\\\.+*?()|\\[\\]{}^$]|\\\\[.+-]|\\[\\.\\])+)(?:/|\\$$)");

  private final Pattern idPattern;
  private final SortedMap<Integer, String> namesBySegment = new TreeMap<>();
  private final Set<Integer> unescapedSegments = new HashSet<>();
  /** What follows the segments whose position is fixed. */
  private final String remainder;

  private CallerSegments(String spiffeIdPattern, String pathPattern) {
    idPattern = Pattern.compile(spiffeIdPattern);
    String rest = pathPattern.substring(1);
    Matcher segment = FIXED_SEGMENT.matcher(rest);
    for (int i = 0; segment.reset(rest).find(); i++) {
      if (segment.group(1) != null) {
        namesBySegment.put(i, segment.group(1));
      }
      if (segment.group(2) != null) {
        unescapedSegments.add(i);
      }
      rest = rest.substring(segment.end());
    }
    remainder = rest;
  }

  /** Null if the policy does not refer to its caller. Throws {@link IllegalArgumentException} if it does so wrongly. */
  static @Nullable CallerSegments of(String spiffeIdPattern, String pathPattern) {
    if (!isUsedBy(spiffeIdPattern, pathPattern)) {
      return null;
    }
    String error = validationError(spiffeIdPattern, pathPattern);
    if (error != null) {
      throw new IllegalArgumentException(error);
    }
    return new CallerSegments(spiffeIdPattern, pathPattern);
  }

  /** Without a named group, which feature level 4 cannot store, the braces are literal text as they are at that level. */
  public static boolean isUsedBy(String spiffeIdPattern, String pathPattern) {
    return pathPattern.contains("{{") && (GroupGrantee.isGroup(spiffeIdPattern) || spiffeIdPattern.contains("(?P<")
        || spiffeIdPattern.contains("(?<"));
  }

  static int minFeatureLevel(String spiffeIdPattern, String pathPattern) {
    return isUsedBy(spiffeIdPattern, pathPattern) && pathPattern.contains("|unescape}}")
        ? FeatureLevel.UNESCAPED_CAPTURES
        : FeatureLevel.FIRST;
  }

  static boolean hasReference(String pathPattern) {
    return REFERENCE.matcher(pathPattern).find();
  }

  /** A pattern that matches every path that the policy could grant to any caller. */
  public static String widen(String spiffeIdPattern, String pathPattern) {
    return isUsedBy(spiffeIdPattern, pathPattern)
        ? REFERENCE.matcher(pathPattern).replaceAll(ANY_SEGMENT)
        : pathPattern;
  }

  /** For a policy that {@linkplain #isUsedBy refers to its caller} and whose patterns compile. Null if it is valid. */
  public static @Nullable String validationError(String spiffeIdPattern, String pathPattern) {
    if (GroupGrantee.isGroup(spiffeIdPattern)) {
      return "a group's policy cannot use {{name}} in pathPattern; use a spiffeidPattern with (?P<name>...) instead";
    }
    PatternTree id = PatternTree.of(spiffeIdPattern);
    if (!id.isAnchored(false) || !id.isAnchored(true)) {
      return "spiffeidPattern must start with ^ and end with $ when pathPattern uses {{name}}";
    }
    CallerSegments parsed = new CallerSegments(spiffeIdPattern, pathPattern);
    if (!pathPattern.startsWith("^") || parsed.remainder.contains("{{")
        || PatternTree.of(widen(spiffeIdPattern, pathPattern)) instanceof PatternTree.Alternation) {
      return "{{name}} must be a whole segment at a fixed depth; start pathPattern with ^, put only literal segments or"
          + " [^/]+ before it, and put later alternatives in parentheses, as in ^apps/{{name}}/(db|api)$";
    }
    return parsed.namesBySegment.values().stream().filter(name -> !parsed.idPattern.namedGroups().containsKey(name))
        .findFirst()
        .map(name -> "pathPattern uses {{" + name + "}}, which spiffeidPattern does not capture; add (?P<" + name
            + ">[^/]+) to it")
        .orElse(null);
  }

  boolean hasSameSegments(CallerSegments other) {
    return namesBySegment.equals(other.namesBySegment) && unescapedSegments.equals(other.unescapedSegments);
  }

  /** Whether the path has this caller's segments. */
  boolean matches(String caller, String path) {
    String[] segments = path.split("/", -1);
    return namesBySegment.lastKey() < segments.length && matches(caller, segments, segments.length);
  }

  /** Whether a path that begins with {@code prefix} could have them. */
  boolean matchesPrefix(String caller, String prefix) {
    String[] segments = prefix.split("/", -1);
    return matches(caller, segments, segments.length - 1);
  }

  private boolean matches(String caller, String[] segments, int completeSegments) {
    Matcher id = idPattern.matcher(caller);
    return id.find() && namesBySegment.headMap(completeSegments).entrySet().stream()
        .allMatch(each -> requiredCapture(segments, each.getKey()).equals(id.group(each.getValue())));
  }

  /** What a caller must capture for this path, by name. */
  Map<String, String> captures(String path) {
    String[] segments = path.split("/", -1);
    Map<String, String> captures = new LinkedHashMap<>();
    namesBySegment.headMap(segments.length)
        .forEach((index, name) -> captures.put(name, requiredCapture(segments, index)));
    return captures;
  }

  private String requiredCapture(String[] segments, int index) {
    return unescapedSegments.contains(index) ? EscapedIds.escape(segments[index]) : segments[index];
  }
}
