package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write.
 *
 * @param version the new version number
 * @param lostKeys keys of the previous version that the new one lacks; empty if the caller may not read the secret
 * @param missingKeys keys that a JSON merge patch was to remove but that did not exist; empty if the caller may not read the
 *     secret
 * @param neighbours existing, visible secrets whose paths differ only in slashes; set only if this write created the
 *     secret
 * @param warning why the new version cannot be read now, not by Vault clients, or not in Kubernetes; empty if it can
 * @param removalUnchecked whether {@code removedKeys} may name keys that did not exist, because the caller may not see
 *     the key names
 * @param err null on success
 */
@Json
public record WriteSecretAnswer(long version, List<String> lostKeys, @OmitEmpty List<String> missingKeys,
    List<String> neighbours, @OmitEmpty String warning, @OmitEmpty boolean removalUnchecked, @Nullable ErrorCode err) {

  public WriteSecretAnswer {
    lostKeys = List.copyOf(lostKeys);
    missingKeys = List.copyOf(missingKeys);
    neighbours = List.copyOf(neighbours);
  }

  /** A result without a warning. */
  public WriteSecretAnswer(long version, List<String> lostKeys, List<String> missingKeys, List<String> neighbours,
      @Nullable ErrorCode err) {
    this(version, lostKeys, missingKeys, neighbours, "", false, err);
  }

  /** An error response. */
  public static WriteSecretAnswer failed(ErrorCode err) {
    return new WriteSecretAnswer(0, List.of(), List.of(), List.of(), err);
  }
}
