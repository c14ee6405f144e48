package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a write made.
 *
 * @param version its number
 * @param lostKeys keys of the version before that this one does not have; empty for who may not read the secret
 * @param missingKeys keys that a patch was to take away and that were not there; empty for who may not read the secret
 * @param neighbours secrets that are there and whose paths differ from this one by slashes alone, as far as the caller may see
 *     them; only where this write created the secret
 * @param err null on success
 */
@Json
public record WriteSecretAnswer(long version, List<String> lostKeys, @OmitEmpty List<String> missingKeys,
    List<String> neighbours, @Nullable ErrorCode err) {

  /** Copies the lists. */
  public WriteSecretAnswer {
    lostKeys = List.copyOf(lostKeys);
    missingKeys = List.copyOf(missingKeys);
    neighbours = List.copyOf(neighbours);
  }

  /** The body of an error. */
  public static WriteSecretAnswer failed(ErrorCode err) {
    return new WriteSecretAnswer(0, List.of(), List.of(), List.of(), err);
  }
}
