package io.spike.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * {@code POST /v1/secrets/delete}, {@code /undelete} and {@code /destroy}, answered by {@link RemoveVersionsAnswer}.
 *
 * @param path as sent, not checked here
 * @param versions empty for the current one, as is an element 0
 * @param all every version that the secret has, instead of {@code versions}
 * @param cas the version that must be current, 0 for none; empty: any
 */
@Json(required = "path")
public record RemoveVersionsRequest(String path, List<Long> versions, @OmitEmpty boolean all,
    @OmitEmpty OptionalLong cas) {

  /** Copies the list. */
  public RemoveVersionsRequest {
    versions = List.copyOf(versions);
  }
}
