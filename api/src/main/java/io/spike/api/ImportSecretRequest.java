package io.spike.api;

import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Imports one secret version from another deployment: {@code POST /v1/operator/import} (extension), which returns an
 * {@link ImportSecretAnswer}. The creator must close the request, which wipes the values.
 *
 * @param path as sent, not validated here; empty if absent
 * @param version its number at the source, from 1
 * @param values null for a version without values
 * @param createdTime when the version was written at the source; {@link SecretMetadata#ZERO_TIME} if absent
 * @param secretCreatedTime when the secret was created at the source; likewise
 * @param maxVersions how many versions the secret keeps if this creates it; 0 for the cluster's default
 * @param json the values as a UTF-8 JSON object if they are not all strings; null if {@code values} has them
 * @param destroyed whether the version was destroyed; no values are sent then
 * @param dryRun whether to report the outcome without changing anything
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(required = {"path", "version", "createdTime", "secretCreatedTime"})
public record ImportSecretRequest(String path, @JsonField(min = 1) long version, @Nullable SecretValues values,
    Instant createdTime, Instant secretCreatedTime, long maxVersions, @OmitEmpty byte @Nullable [] json,
    @OmitEmpty boolean destroyed, boolean dryRun) implements AutoCloseable {

  /** For a version with only string values. */
  public ImportSecretRequest(String path, long version, @Nullable SecretValues values, Instant createdTime,
      Instant secretCreatedTime, long maxVersions, boolean dryRun) {
    this(path, version, values, createdTime, secretCreatedTime, maxVersions, null, false, dryRun);
  }

  @Override
  public void close() {
    if (values != null)
      values.close();
    if (json != null)
      Arrays.fill(json, (byte) 0);
  }
}
