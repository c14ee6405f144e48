package io.spike.api;

import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/operator/import}, ours: takes one version of a secret over from another deployment; answered by
 * {@link ImportSecretAnswer}. Whoever made one closes it, which wipes the values.
 *
 * @param path as sent, not checked here; empty when absent
 * @param version its number there, from 1
 * @param values null for a version without values
 * @param createdTime when the version was written there; {@link SecretMetadata#ZERO_TIME} when absent
 * @param secretCreatedTime when the secret was created there; likewise
 * @param maxVersions how many versions the secret keeps if this creates it; 0 for what the cluster is set to
 * @param json the values where they are more than strings: JSON text of an object, in UTF-8; null where {@code values} has them
 * @param destroyed whether the version counts, and its values are gone for good: none are sent
 * @param dryRun whether to say what would become of it and change nothing
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(required = {"path", "version", "createdTime", "secretCreatedTime"})
public record ImportSecretRequest(String path, @JsonField(min = 1) long version, @Nullable SecretValues values,
    Instant createdTime, Instant secretCreatedTime, long maxVersions, @OmitEmpty byte @Nullable [] json,
    @OmitEmpty boolean destroyed, boolean dryRun) implements AutoCloseable {

  /** Of a version that has strings alone. */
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
