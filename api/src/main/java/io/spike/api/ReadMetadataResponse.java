package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A secret's own metadata.
 *
 * @param currentVersion the version that a get reads by default; 0 if the newest one is deleted or has expired
 * @param newestVersion the highest version, even if it is deleted
 * @param settings without the defaults of the tenant and the cluster
 * @param secret its attributes, revision and timestamps
 * @param err null on success
 * @param clusterId lower-case hex; the same after a restore from a backup
 * @param rotation its rotation rule and status; null if it has none
 * @param rehearsal whether the cluster is a restore rehearsal, whose secrets must not be copied to other systems
 * @param managedKeys the keys that its own or another secret's rotation rule writes, sorted
 */
@Json
public record ReadMetadataResponse(long currentVersion, long newestVersion, SecretSettings settings,
    SecretInfo secret, @Nullable ErrorCode err, @OmitEmpty String clusterId, @OmitEmpty @Nullable Rotation rotation,
    @OmitEmpty boolean rehearsal, @OmitEmpty List<String> managedKeys) {

  /** A response of a cluster that is not a rehearsal. */
  public ReadMetadataResponse(long currentVersion, long newestVersion, SecretSettings settings, SecretInfo secret,
      @Nullable ErrorCode err, String clusterId, @Nullable Rotation rotation) {
    this(currentVersion, newestVersion, settings, secret, err, clusterId, rotation, false, List.of());
  }

  /** A response without the cluster ID. */
  public ReadMetadataResponse(long currentVersion, long newestVersion, SecretSettings settings, SecretInfo secret,
      @Nullable ErrorCode err) {
    this(currentVersion, newestVersion, settings, secret, err, "", null);
  }
}
