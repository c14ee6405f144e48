package io.spike.nexus.token;

import io.spike.api.IssuerRole;
import java.util.concurrent.TimeUnit;

/**
 * The limits that a login role, as it is defined now, puts on the tokens that it issued earlier. Methods take and
 * return nanoseconds.
 */
record RoleLimits(String tokenType, long ttlSeconds, long maxTtlSeconds) {

  /** For a token that is not from an issuer. */
  static final RoleLimits NONE = new RoleLimits("", 0, 0);

  static RoleLimits of(IssuerRole role) {
    return new RoleLimits(role.tokenType(), role.ttlSeconds(), role.maxTtlSeconds());
  }

  /** Limits a requested TTL, where 0 requests the default. */
  long ttl(long requested) {
    long limit = TimeUnit.SECONDS.toNanos(ttlSeconds);
    return limit == 0 || (requested > 0 && requested < limit) ? requested : limit;
  }

  /** The limit for the token's renewals and children, which may have passed. */
  long latest(Token token) {
    long latest = isBatch() ? Math.min(token.latest(), token.until()) : token.latest();
    if (maxTtlSeconds > 0) {
      return Math.min(latest, token.issued() + TimeUnit.SECONDS.toNanos(maxTtlSeconds));
    }
    return tokenType.equals("service") ? Math.min(latest, token.issued() + Tokens.MAX_TTL.toNanos()) : latest;
  }

  boolean isBatch() {
    return tokenType.equals("batch");
  }
}
