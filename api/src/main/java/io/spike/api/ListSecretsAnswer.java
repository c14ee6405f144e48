package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The paths of all secrets in byte order, including secrets whose versions are all deleted.
 *
 * @param keys the paths; {@code []} if there are none, and {@code null} on errors
 * @param err null on success
 */
@Json
public record ListSecretsAnswer(@Nullable List<String> keys, @Nullable ErrorCode err) {

  public ListSecretsAnswer {
    keys = keys == null ? null : List.copyOf(keys);
  }
}
