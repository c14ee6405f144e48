package io.spike.nexus.token;

import io.spike.api.IssuerRole;
import java.util.concurrent.TimeUnit;

/**
 * The limits that a login role, as it is defined now, puts on the tokens that it issued earlier. Methods take and
 * return nanoseconds.
 */
record RoleLimits(String tokenType, long ttlSeconds, long maxTtlSeconds, String tokenCreation) {

  /** For a token that is not from an issuer. */
  static final RoleLimits NONE = new RoleLimits("", 0, 0, IssuerRole.ALLOW);

  static RoleLimits of(IssuerRole role) {
    return new RoleLimits(role.tokenType(), role.ttlSeconds(), role.maxTtlSeconds(), role.tokenCreation());
  }

  /** @param byDefault the result for a role that does not mention token creation */
  boolean canCreateTokens(boolean byDefault) {
    return tokenCreation.isEmpty() ? byDefault : tokenCreation.equals(IssuerRole.ALLOW);
  }

  /** Limits a requested TTL, where 0 requests the default. */
  long capTtl(long requested) {
    long limit = TimeUnit.SECONDS.toNanos(ttlSeconds);
    return limit == 0 || (requested > 0 && requested < limit) ? requested : limit;
  }

  /** The limit for the token's renewals and children, which may have passed. */
  long maxExpiry(Token token) {
    long maxExpiry = isBatch() ? Math.min(token.maxExpiresAt(), token.expiresAt()) : token.maxExpiresAt();
    if (maxTtlSeconds > 0) {
      return Math.min(maxExpiry, token.issuedAt() + TimeUnit.SECONDS.toNanos(maxTtlSeconds));
    }
    return tokenType.equals("service") ? Math.min(maxExpiry, token.issuedAt() + Tokens.MAX_TTL.toNanos()) : maxExpiry;
  }

  boolean isBatch() {
    return tokenType.equals("batch");
  }
}
