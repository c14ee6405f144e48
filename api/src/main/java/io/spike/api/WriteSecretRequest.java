package io.spike.api;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/write}, answered by {@link WriteSecretAnswer}.
 *
 * @param path as sent, not checked here
 * @param values of the new version; in a patch those to set, null for none
 * @param patch whether the keys that {@code values} does not name stay as they are
 * @param removedKeys keys that a patch takes away; empty otherwise
 * @param cas the version that must be current, 0 for none; empty: any
 */
@Json(required = "path")
public record WriteSecretRequest(String path, @Nullable SecretValues values, @OmitEmpty boolean patch,
    @OmitEmpty List<String> removedKeys, @OmitEmpty OptionalLong cas) implements AutoCloseable {

  /** Copies the list. */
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
