package io.spike.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A secret's metadata and all its stored versions, including deleted ones.
 *
 * @param versions by version number; omitted if empty
 * @param metadata {@link SecretMetadata#ZERO} on errors
 * @param err null on success
 */
@Json
public record SecretMetadataAnswer(@OmitEmpty @JsonField(kind = "VERSIONS") SortedMap<Long, SecretVersion> versions,
    SecretMetadata metadata, @Nullable ErrorCode err) {

  public SecretMetadataAnswer {
    versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
  }

  /** An error response. */
  public static SecretMetadataAnswer failed(ErrorCode err) {
    return new SecretMetadataAnswer(new TreeMap<>(), SecretMetadata.ZERO, err);
  }
}
