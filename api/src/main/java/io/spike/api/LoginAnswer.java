package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A new token.
 *
 * @param token send it as {@code Authorization: Bearer TOKEN}
 * @param spiffeId the identity that it authenticates
 * @param expires when it expires
 */
@Json
public record LoginAnswer(String token, String spiffeId, Instant expires, @Nullable ErrorCode err) {

  /** Omits the token. */
  @Override
  public String toString() {
    return "LoginAnswer[" + spiffeId + "]";
  }
}
