package io.spike.client;

/** Supplies a client's bearer token. Must be thread-safe. {@link JwtLogin} and {@link AppRoleLogin} log in automatically. */
@FunctionalInterface
public interface TokenSource {

  /** No token, which is enough to log in. */
  TokenSource NONE = () -> "";

  /** Returns the token for a call, or an empty string for none. May block; an exception fails the call. */
  String token();

  /**
   * Reports that Nexus rejected {@code token} as expired or revoked. The client then calls {@link #token} again, and retries once
   * if the result differs.
   */
  default void invalidate(String token) {}

  /**
   * Returns a source of one fixed token.
   *
   * @throws IllegalArgumentException if it contains characters that no token has
   */
  static TokenSource of(String token) {
    String checked = RetryingCaller.requireValidToken(token);
    return () -> checked;
  }
}
