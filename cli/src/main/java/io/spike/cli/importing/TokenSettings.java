package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.time.Duration;
import java.util.Set;
import java.util.stream.LongStream;

/** The type and lifetimes of a role's tokens, with its method's tuning. 0 stands for this cluster's default. */
record TokenSettings(String type, long ttl, long maxTtl) {
  static final long MAX_RENEWAL_SECONDS = Duration.ofHours(24).toSeconds();

  /** The fields of any role that are imported, or that restrict nothing. */
  static final Set<String> FIELDS = Set.of("policies", "token_policies", "token_no_default_policy", "ttl", "token_ttl",
      "max_ttl",
      "token_max_ttl", "token_explicit_max_ttl", "period", "token_period", "token_type", "alias_metadata");

  static TokenSettings of(VaultAuthMethod method, VaultFields role) {
    VaultFields tuning = method.entry().object("config");
    long methodMaxTtl = method.lifetime("max_lease_ttl", MAX_RENEWAL_SECONDS);
    boolean isBatch = (tuning.text("token_type").matches("batch|service")
        || !role.text("token_type").matches("batch|service")
            ? tuning
            : role)
        .text("token_type").endsWith("batch");
    long period = Math.max(role.number("token_period"), role.number("period"));
    long maxTtl = LongStream
        .of(role.number("token_explicit_max_ttl"), period == 0 ? role.number("token_max_ttl") : 0,
            period == 0 ? methodMaxTtl : 0)
        .filter(limit -> limit > 0).map(limit -> Math.min(limit, MAX_RENEWAL_SECONDS)).min().orElse(0);
    long ttl = LongStream
        .of(period, role.number("token_ttl"), method.lifetime("default_lease_ttl", Duration.ofHours(1).toSeconds()))
        .filter(each -> each > 0)
        .map(each -> methodMaxTtl == 0 ? each : Math.min(each, methodMaxTtl)).findFirst().orElse(0);
    String renewable = method.type().equals(Issuer.APP_ROLE) ? "" : "service";
    return new TokenSettings(isBatch ? "batch" : period != 0 ? "periodic" : renewable,
        maxTtl == 0 ? ttl : Math.min(ttl, maxTtl), maxTtl);
  }

  static TokenSettings of(IssuerRole role) {
    return new TokenSettings(role.tokenType(), role.ttlSeconds(), role.maxTtlSeconds());
  }

  IssuerRole applyTo(IssuerRole role) {
    return new IssuerRole(role.name(), role.spiffeId(), role.boundClaims(), type, ttl, maxTtl, role.id(),
        role.groupsClaim(),
        role.appRole(), role.groupsFilter());
  }

  boolean mayOutlast(TokenSettings other) {
    return (!type.equals(other.type) && (type.equals("periodic") || other.type.equals("batch")))
        || mayExceed(ttl, other.ttl)
        || mayExceed(maxTtl, other.maxTtl);
  }

  private static boolean mayExceed(long seconds, long limit) {
    return limit != 0 && (seconds == 0 || seconds > limit);
  }
}
