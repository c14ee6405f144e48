package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A policy as shown in responses.
 *
 * @param name unique; SPIKE's requests call it the id
 * @param spiffeIdPattern an unanchored RE2 pattern for SPIFFE IDs, or {@code group:ISSUER:NAME}
 * @param pathPattern an unanchored RE2 pattern for paths
 * @param permissions any of {@code read}, {@code write}, {@code list}, {@code execute}, {@code super}, {@code put}, {@code metadata},
 *     {@code get}, {@code delete}, {@code undelete}
 * @param createdAt when it became active
 * @param updatedAt when this version was written
 * @param version the version for check-and-set (extension), from 1; 0 if the server does not report it
 * @param excludePatterns unanchored RE2 patterns for the paths that this policy does not grant (extension)
 * @param timeLimit null if it gives access at all times (extension)
 */
public record PolicyDetails(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
    Instant createdAt, Instant updatedAt, long version, List<String> excludePatterns, @Nullable TimeLimit timeLimit) {

  /** A policy without a time limit. */
  public PolicyDetails(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      Instant createdAt, Instant updatedAt, long version, List<String> excludePatterns) {
    this(name, spiffeIdPattern, pathPattern, permissions, createdAt, updatedAt, version, excludePatterns, null);
  }

  /** A policy without exclusions. */
  public PolicyDetails(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      Instant createdAt, Instant updatedAt, long version) {
    this(name, spiffeIdPattern, pathPattern, permissions, createdAt, updatedAt, version, List.of());
  }

  /** A request that writes the same policy, without check-and-set. */
  public PutPolicyRequest toRequest() {
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, permissions, OptionalLong.empty(), excludePatterns,
        false, timeLimit, false);
  }

  /** Omits the patterns, which reveal who has access. */
  @Override
  public String toString() {
    return "PolicyDetails[" + name + "]";
  }
}
