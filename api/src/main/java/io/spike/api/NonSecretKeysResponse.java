package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link NonSecretKeysRequest}.
 *
 * @param keys the keys whose values exposure reports ignore in all secrets of the tenant, sorted
 * @param err null on success
 */
@Json
public record NonSecretKeysResponse(List<String> keys, @Nullable ErrorCode err) {

  public NonSecretKeysResponse {
    keys = List.copyOf(keys);
  }
}
