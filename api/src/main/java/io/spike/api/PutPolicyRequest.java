package io.spike.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * Creates or replaces a policy; the fields are as in {@link PolicyDetails}.
 *
 * @param cas the expected active version (extension), 0 for none; empty for no check
 * @param removeExclusions whether a policy without exclusions may replace one that has some
 */
public record PutPolicyRequest(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
    OptionalLong cas, List<String> excludePatterns, boolean removeExclusions) {

  public PutPolicyRequest(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      OptionalLong cas, List<String> excludePatterns) {
    this(name, spiffeIdPattern, pathPattern, permissions, cas, excludePatterns, false);
  }

  /** A policy without exclusions. */
  public PutPolicyRequest(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      OptionalLong cas) {
    this(name, spiffeIdPattern, pathPattern, permissions, cas, List.of());
  }

  public PutPolicyRequest withCas(long version) {
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, permissions, OptionalLong.of(version),
        excludePatterns, removeExclusions);
  }

  /** Omits the patterns, which reveal who has access. */
  @Override
  public String toString() {
    return "PutPolicyRequest[" + name + "]";
  }
}
