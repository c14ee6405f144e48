package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * A policy as shown in responses.
 *
 * @param name unique; SPIKE's requests call it the id
 * @param spiffeIdPattern an unanchored RE2 pattern for SPIFFE IDs, or {@code group:ISSUER:NAME}
 * @param pathPattern an unanchored RE2 pattern for paths
 * @param permissions any of {@code read}, {@code write}, {@code list}, {@code execute}, {@code super}, {@code put}, {@code metadata}
 * @param createdAt when it became active
 * @param updatedAt when this version was written
 * @param version the version for check-and-set (extension), from 1; 0 if the server does not report it
 */
public record PolicyDetails(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
    Instant createdAt, Instant updatedAt, long version) {

  /** Omits the patterns, which reveal who has access. */
  @Override
  public String toString() {
    return "PolicyDetails[" + name + "]";
  }
}
