package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a rule's credential is held without the controller updating it.
 *
 * @param copies the first 100 keys that contain a rotated value and are not derived, among the secrets of the tenant
 *     that the caller may read
 * @param syncedPaths the rule's secrets that are copied to Kubernetes, where the pods that hold them are unknown
 * @param incomplete why there may be more copies; empty if every secret of the tenant was searched
 * @param err null on success
 */
@Json
public record RotationCopiesResponse(List<UnmanagedCopy> copies, List<String> syncedPaths, @OmitEmpty String incomplete,
    @Nullable ErrorCode err) {
  /**
   * One key.
   *
   * @param path its secret
   * @param key its name
   */
  @Json
  public record UnmanagedCopy(String path, String key) {}
}
