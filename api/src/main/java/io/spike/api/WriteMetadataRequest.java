package io.spike.api;

import io.spike.api.text.GoDuration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/metadata/write}, which returns a {@link WriteMetadataResponse}. A setting that is null or
 * absent stays as it is.
 *
 * @param path as sent, not validated here
 * @param maxVersions how many versions are kept from the next write on; 0 unsets it
 * @param casRequired whether writes must use check-and-set
 * @param deleteVersionAfter the lifetime of versions written from now on, as a {@link GoDuration}; {@code 0} unsets it
 * @param customMetadata the keys to add or replace; other keys are kept
 * @param removedCustomMetadata the keys to remove from the custom metadata
 * @param nonSecretKeys keys of the values to mark as not secret, which only a superuser or the tenant's pilot may do
 * @param secretKeys keys from which to remove that mark
 */
@Json
public record WriteMetadataRequest(String path, @OmitEmpty @Nullable Long maxVersions,
    @OmitEmpty @Nullable Boolean casRequired, @OmitEmpty @Nullable String deleteVersionAfter,
    @OmitEmpty Map<String, String> customMetadata, @OmitEmpty List<String> removedCustomMetadata,
    @OmitEmpty List<String> nonSecretKeys, @OmitEmpty List<String> secretKeys) {

  public WriteMetadataRequest {
    customMetadata = Collections.unmodifiableMap(new TreeMap<>(customMetadata));
    removedCustomMetadata = List.copyOf(removedCustomMetadata);
    nonSecretKeys = List.copyOf(nonSecretKeys);
    secretKeys = List.copyOf(secretKeys);
  }

  /** Whether it names nothing to change. */
  public boolean isEmpty() {
    return maxVersions == null && casRequired == null && deleteVersionAfter == null && customMetadata.isEmpty()
        && removedCustomMetadata.isEmpty() && nonSecretKeys.isEmpty() && secretKeys.isEmpty();
  }
}
