package io.spike.api;

import io.spike.api.text.GoDuration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata that is set on a secret itself. {@link SecretDetails} combines it with the defaults of the tenant and the
 * cluster.
 *
 * @param maxVersions how many versions are kept; 0 if not set
 * @param casRequired whether writes must use check-and-set
 * @param deleteVersionAfter the lifetime of new versions, as a {@link GoDuration}; empty if not set
 * @param customMetadata user-defined keys and values, sorted by key
 * @param nonSecretKeys the keys whose values exposure reports ignore, sorted
 */
@Json
public record SecretSettings(long maxVersions, boolean casRequired, String deleteVersionAfter,
    Map<String, String> customMetadata, @OmitEmpty List<String> nonSecretKeys) {

  public static final SecretSettings NONE = new SecretSettings(0, false, "", Map.of());

  public SecretSettings {
    customMetadata = Collections.unmodifiableMap(new TreeMap<>(customMetadata));
    nonSecretKeys = List.copyOf(nonSecretKeys);
  }

  /** Without non-secret keys. */
  public SecretSettings(long maxVersions, boolean casRequired, String deleteVersionAfter,
      Map<String, String> customMetadata) {
    this(maxVersions, casRequired, deleteVersionAfter, customMetadata, List.of());
  }
}
