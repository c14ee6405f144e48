package io.spike.nexus.http;

import io.spike.nexus.call.Failure;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A path with variables: {@code {name}} matches one segment, and a final {@code {name...}} matches the rest, including
 * slashes. Neither matches an empty string. Immutable.
 */
public final class PathPattern {

  private static final String REST_VARIABLE_SUFFIX = "...}";

  private final List<String> segments;

  private PathPattern(List<String> segments) {
    this.segments = segments;
  }

  /** Such as {@code /v1/secret/data/{path...}}. */
  static PathPattern of(String text) {
    return new PathPattern(List.of(text.split("/", -1)));
  }

  /** The variables' values, percent-decoded once; empty if the path does not match. */
  Optional<Map<String, String>> match(String path) throws Failure {
    Map<String, String> variables = new HashMap<>();
    int offset = 0;
    for (String segment : segments) {
      if (offset > path.length()) {
        return Optional.empty();
      }
      boolean matchesRest = segment.endsWith(REST_VARIABLE_SUFFIX);
      int slash = matchesRest ? -1 : path.indexOf('/', offset);
      String pathSegment = path.substring(offset, slash < 0 ? path.length() : slash);
      if (segment.startsWith("{")) {
        if (pathSegment.isEmpty()) {
          return Optional.empty();
        }
        variables.put(segment.substring(1, segment.length() - (matchesRest ? REST_VARIABLE_SUFFIX.length() : 1)),
            percentDecode(pathSegment));
      } else if (!pathSegment.equals(segment)) {
        return Optional.empty();
      }
      offset += pathSegment.length() + 1;
    }
    return offset == path.length() + 1 ? Optional.of(variables) : Optional.empty();
  }

  public static String percentDecode(String sent) throws Failure {
    try {
      // In a path, a plus sign is not a space.
      return sent.indexOf('%') < 0 ? sent : URLDecoder.decode(sent.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("the path has invalid percent-encoding");
    }
  }
}
