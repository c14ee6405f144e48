package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A token, a secret ID or a version of a secret that matches a leaked value.
 *
 * @param kind {@code secret}, {@code token} or {@code secret-id}
 * @param name the secret's path, or the login or SPIFFE ID as which the credential authenticates
 * @param accessor of a secret ID
 * @param version of a secret
 * @param current whether that is its current version
 * @param keys the keys of that version that match
 * @param readers who read or exported that version, the latest first
 */
@Json
public record LeakMatch(String kind, String name, @OmitEmpty String accessor, @OmitEmpty long version,
    @OmitEmpty boolean current, @OmitEmpty List<String> keys, @OmitEmpty List<Reader> readers) {

  public LeakMatch {
    keys = List.copyOf(keys);
    readers = List.copyOf(readers);
  }

  /**
   * An identity that got a version.
   *
   * @param actor its SPIFFE ID
   * @param count the number of reads
   * @param first the time of the first
   * @param last the time of the last
   * @param keptUntil when the last offline copy that it declared of the version ends or ended; null for none
   */
  @Json
  public record Reader(String actor, long count, Instant first, Instant last, @OmitEmpty @Nullable Instant keptUntil) {}
}
