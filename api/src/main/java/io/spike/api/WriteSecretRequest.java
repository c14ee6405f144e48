package io.spike.api;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/write}, which returns a {@link WriteSecretAnswer}.
 *
 * @param path as sent, not validated here
 * @param values the new version's values, or in a patch those to set; null for none
 * @param patch whether to keep the keys that {@code values} does not name
 * @param removedKeys the keys that a patch removes; otherwise empty. A missing one is an error, if the caller may see
 *     key names
 * @param cas the version that must be current, 0 for none; empty for no check
 */
@Json(required = "path")
public record WriteSecretRequest(String path, @Nullable SecretValues values, @OmitEmpty boolean patch,
    @OmitEmpty List<String> removedKeys, @OmitEmpty OptionalLong cas) implements AutoCloseable {

  public WriteSecretRequest {
    removedKeys = List.copyOf(removedKeys);
  }

  /** Wipes the values. */
  @Override
  public void close() {
    if (values != null)
      values.close();
  }
}
