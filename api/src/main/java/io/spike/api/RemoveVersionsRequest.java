package io.spike.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * {@code POST /v1/secrets/delete}, {@code /undelete} and {@code /destroy}, which return a {@link RemoveVersionsAnswer}.
 *
 * @param path as sent, not validated here
 * @param versions an empty list or version 0 means the current version
 * @param all whether to use all of the secret's versions instead of {@code versions}
 * @param cas the version that must be current, 0 for none; empty for no check
 */
@Json(required = "path")
public record RemoveVersionsRequest(String path, List<Long> versions, @OmitEmpty boolean all,
    @OmitEmpty OptionalLong cas) {

  public RemoveVersionsRequest {
    versions = List.copyOf(versions);
  }
}
