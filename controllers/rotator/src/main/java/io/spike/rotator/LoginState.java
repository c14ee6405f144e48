package io.spike.rotator;

/**
 * Whether a user may log in, and its connection limit.
 *
 * <p>A revocation <em>suspends</em> a user: it disables it, and adds a marker to the limit in the same statement. After a
 * crash, any controller can thus distinguish it from a user that an operator disabled. The limit is the one attribute
 * that all three databases have and that users cannot change themselves.
 */
record LoginState(boolean isEnabled, long limit) {

  private static final long MARKER = 1_987_000_000;
  private static final long MAX_LIMIT = 10_000_000;

  boolean canSuspend() {
    return limit <= MAX_LIMIT;
  }

  boolean isSuspended() {
    // PostgreSQL has -1 for no limit.
    return limit >= MARKER - 1 && limit <= MARKER + MAX_LIMIT;
  }

  LoginState suspend() {
    return new LoginState(false, limit + MARKER);
  }

  LoginState resume() {
    return new LoginState(true, limit - MARKER);
  }
}
