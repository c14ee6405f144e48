package io.spike.api;

import java.util.List;

/**
 * {@code POST /v1/store/secrets?action=delete} and {@code ?action=undelete}, which return an {@link EmptyAnswer}.
 *
 * @param path as sent, not validated here; empty if absent
 * @param versions an empty list or version 0 means the current version; may be any 64-bit numbers
 */
@Json(required = "path")
public record SecretVersionsRequest(String path, List<Long> versions) {

  public SecretVersionsRequest {
    versions = List.copyOf(versions);
  }
}
