package io.spike.api;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Creates or replaces a policy; the fields are as in {@link PolicyDetails}.
 *
 * @param cas the expected active version (extension), 0 for none; empty for no check
 * @param removeExclusions whether a policy without exclusions may replace one that has some
 * @param permanent whether a policy without a time limit may replace one that has one
 */
public record PutPolicyRequest(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
    OptionalLong cas, List<String> excludePatterns, boolean removeExclusions, @Nullable TimeLimit timeLimit,
    boolean permanent) {

  /** A policy without a time limit. */
  public PutPolicyRequest(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      OptionalLong cas, List<String> excludePatterns, boolean removeExclusions) {
    this(name, spiffeIdPattern, pathPattern, permissions, cas, excludePatterns, removeExclusions, null, false);
  }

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
        excludePatterns, removeExclusions, timeLimit, permanent);
  }

  /** @param limit null for none */
  public PutPolicyRequest withTimeLimit(@Nullable TimeLimit limit, boolean isPermanent) {
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, permissions, cas, excludePatterns, removeExclusions,
        limit, isPermanent);
  }

  /** Omits the patterns, which reveal who has access. */
  @Override
  public String toString() {
    return "PutPolicyRequest[" + name + "]";
  }
}
