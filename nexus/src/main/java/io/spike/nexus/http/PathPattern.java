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
final class PathPattern {

  private static final String REST = "...}";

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
    int at = 0;
    for (String segment : segments) {
      if (at > path.length()) {
        return Optional.empty();
      }
      boolean rest = segment.endsWith(REST);
      int slash = rest ? -1 : path.indexOf('/', at);
      String there = path.substring(at, slash < 0 ? path.length() : slash);
      if (segment.startsWith("{")) {
        if (there.isEmpty()) {
          return Optional.empty();
        }
        variables.put(segment.substring(1, segment.length() - (rest ? REST.length() : 1)), decoded(there));
      } else if (!there.equals(segment)) {
        return Optional.empty();
      }
      at += there.length() + 1;
    }
    return at == path.length() + 1 ? Optional.of(variables) : Optional.empty();
  }

  private static String decoded(String sent) throws Failure {
    try {
      // In a path, a plus sign is not a space.
      return sent.indexOf('%') < 0 ? sent : URLDecoder.decode(sent.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("the path has invalid percent-encoding");
    }
  }
}
