package io.spike.nexus.issuer;

import io.spike.api.IssuerRole;
import java.util.stream.LongStream;

/**
 * What a Vault client wrote to an AppRole role and expects to read back. Logins use only the role's own settings.
 *
 * @param ordinaryMaxTtlSeconds {@code token_max_ttl}
 * @param explicitMaxTtlSeconds {@code token_explicit_max_ttl}
 * @param defaultPolicy whether {@code token_policies} names {@code default}, which grants nothing
 */
public record VaultRoleFields(long ordinaryMaxTtlSeconds, long explicitMaxTtlSeconds, boolean defaultPolicy) {

  public static final VaultRoleFields NONE = new VaultRoleFields(0, 0, false);

  /** The limit that applies. For periodic tokens, only the explicit one does. */
  public long maxTtl(boolean isPeriodic) {
    return LongStream.of(explicitMaxTtlSeconds, isPeriodic ? 0 : ordinaryMaxTtlSeconds).filter(limit -> limit > 0).min()
        .orElse(0);
  }

  /** Replaces both limits, unless they already result in this one. */
  public VaultRoleFields withMaxTtl(long seconds, boolean isPeriodic) {
    return maxTtl(isPeriodic) == seconds
        ? this
        : new VaultRoleFields(isPeriodic ? 0 : seconds, isPeriodic ? seconds : 0, defaultPolicy);
  }

  VaultRoleFields withMaxTtlOf(IssuerRole role) {
    return withMaxTtl(role.maxTtlSeconds(), role.tokenType().equals("periodic"));
  }
}
