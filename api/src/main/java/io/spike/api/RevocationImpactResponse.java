package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a revocation would leave with a dead credential.
 *
 * @param copies the first 100 keys that contain a rotated value and are not derived, among the secrets of all tenants
 *     that the caller may read
 * @param stalledKeys the derived keys that the controller may not write now
 * @param syncedPaths the rule's secrets that are copied to Kubernetes, where the pods that hold them are unknown
 * @param incomplete why there may be more copies; empty if every secret was searched
 * @param err null on success
 * @param effects all of this, as phrases whose subject is the revocation
 */
@Json
public record RevocationImpactResponse(List<RotationCopiesResponse.UnmanagedCopy> copies, List<StalledKey> stalledKeys,
    List<String> syncedPaths, @OmitEmpty String incomplete, @Nullable ErrorCode err, @OmitEmpty List<String> effects) {

  public RevocationImpactResponse(List<RotationCopiesResponse.UnmanagedCopy> copies, List<StalledKey> stalledKeys,
      List<String> syncedPaths, String incomplete, @Nullable ErrorCode err) {
    this(copies, stalledKeys, syncedPaths, incomplete, err, List.of());
  }

  /**
   * A derived key that no longer follows rotations.
   *
   * @param derivedKey as in the rule
   * @param path the full path of the secret that has the key
   * @param obstacle why the caller cannot safely take the key over; empty if deriving it again is enough
   */
  @Json
  public record StalledKey(DerivedKey derivedKey, String path, @OmitEmpty String obstacle) {}
}
