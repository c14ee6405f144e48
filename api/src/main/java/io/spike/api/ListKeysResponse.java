package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of secrets with their key names.
 *
 * @param secrets in byte order of their paths; may be empty even if more pages follow
 * @param next the cursor for the next page; empty for the last
 * @param coversFolder whether the prefix is a folder in which the caller may see every possible path. It depends only on
 *     permissions, and so does not reveal whether hidden secrets exist
 * @param unsearched how many visible secrets this page omits although their hidden key names might match
 * @param skippedTenants the sealed or suspended tenants under the prefix that the caller could otherwise read entirely
 * @param err null on success
 */
@Json
public record ListKeysResponse(List<SecretKeys> secrets, String next, boolean coversFolder, long unsearched,
    @OmitEmpty List<String> skippedTenants, @Nullable ErrorCode err) {

  public ListKeysResponse {
    secrets = List.copyOf(secrets);
    skippedTenants = List.copyOf(skippedTenants);
  }

  /**
   * A secret with the top-level key names of its current version.
   *
   * @param path the full path
   * @param deleted whether it has no current version
   * @param version the current version; 0 if the secret is deleted or its keys are hidden
   * @param keys sorted; if the request has words, only the names that contain one
   * @param keysHidden whether the caller may not see the key names
   * @param readable whether the caller may also read the values
   * @param managedKeys the keys that a rotation rule writes; empty if the keys are hidden
   * @param newestDeleted whether a newer version is deleted; only below feature level 8
   */
  @Json
  public record SecretKeys(String path, @OmitEmpty boolean deleted, long version, List<String> keys,
      @OmitEmpty boolean keysHidden, @OmitEmpty boolean readable, @OmitEmpty List<String> managedKeys,
      @OmitEmpty boolean newestDeleted) {

    public SecretKeys {
      keys = List.copyOf(keys);
      managedKeys = List.copyOf(managedKeys);
    }
  }
}
