package io.spike.api;

import java.util.Arrays;
import java.util.List;

/**
 * An AES-GCM key as Vault exports it. The creator must close the request, which wipes the material.
 *
 * @param tenant the tenant that owns it; empty for the system tenant
 * @param name its name, after its mount path unless that is {@code transit/}
 * @param derived whether each context gets a key of its own, by Vault's {@code hkdf_sha256}
 * @param minDecryptionVersion the number of the first version
 * @param versions consecutive, up to the latest
 * @param minEncryptionVersion 0 if not set
 * @param deletionAllowed whether the key can be deleted
 * @param autoRotateSeconds the time between automatic rotations: at least 3600, or 0 for none
 * @param dryRun only compare it with the stored key
 */
@Json(strict = "the request")
public record ImportTransitKeyRequest(@OmitEmpty String tenant, @OmitEmpty String name, @OmitEmpty boolean derived,
    @OmitEmpty int minDecryptionVersion,
    @OmitEmpty List<Version> versions, @OmitEmpty int minEncryptionVersion, @OmitEmpty boolean deletionAllowed,
    @OmitEmpty long autoRotateSeconds,
    @OmitEmpty boolean dryRun) implements AutoCloseable {

  /**
   * One version of an imported key.
   *
   * @param createdSeconds when it was created, in seconds since 1970
   * @param material 16 or 32 bytes, the same length in all versions
   */
  @Json(strict = "a version")
  @SuppressWarnings("ArrayRecordComponent") // never compared, and must be wiped
  public record Version(long createdSeconds, byte[] material) {}

  @Override
  public void close() {
    versions.forEach(version -> Arrays.fill(version.material(), (byte) 0));
  }
}
