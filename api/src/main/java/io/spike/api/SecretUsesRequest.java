package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/uses}, answered by a {@link SecretUsesAnswer}: who used a secret, which ones somebody used, or, without either,
 * the current versions known to identities that may not read them any more.
 *
 * @param path of the secret; empty for any
 * @param actor SPIFFE ID; empty for anybody
 * @param since time of the oldest use
 * @param until time behind the newest
 * @param after the {@code next} of the page before
 * @param ignoreKeys keys that hold nothing secret, such as a user name: their values are not followed into other versions
 */
@Json
@OmitEmpty
public record SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until,
    String after, List<String> ignoreKeys) {

  /** Copies the list. */
  public SecretUsesRequest {
    ignoreKeys = List.copyOf(ignoreKeys);
  }

  /** Follows the values of all keys. */
  public SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until, String after) {
    this(path, actor, since, until, after, List.of());
  }

  /** The same from where a page ended. */
  public SecretUsesRequest after(String next) {
    return new SecretUsesRequest(path, actor, since, until, next, ignoreKeys);
  }
}
