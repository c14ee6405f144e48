package io.spike.sync;

import io.spike.api.kubernetes.KubernetesNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of the labels and annotations that tenants may set on synced Kubernetes Secrets. A pattern that ends in
 * {@code *} matches a prefix.
 */
record MetadataAllowlist(List<String> patterns) {

  /** Parses comma-separated patterns; throws {@link IllegalArgumentException} naming the invalid one. */
  static MetadataAllowlist parse(String list) {
    List<String> patterns = Stream.of(list.split(",", -1)).map(String::strip).toList();
    for (String pattern : patterns) {
      if (!KubernetesNames.isLabelKey(pattern.endsWith("*") ? prefix(pattern) + "a" : pattern)) {
        throw new IllegalArgumentException(
            "'" + pattern + "' is neither a key nor a prefix followed by *, such as app.kubernetes.io/*");
      }
    }
    return new MetadataAllowlist(patterns);
  }

  boolean allows(String key) {
    return patterns.stream()
        .anyMatch(pattern -> pattern.endsWith("*") ? key.startsWith(prefix(pattern)) : key.equals(pattern));
  }

  private static String prefix(String pattern) {
    return pattern.substring(0, pattern.length() - 1);
  }
}
