package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.text.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** The type and lifetimes of a role's tokens, with its method's tuning. 0 stands for this cluster's default. */
record TokenSettings(String type, long ttl, long maxTtl) {
  static final long MAX_RENEWAL_SECONDS = Duration.ofHours(24).toSeconds();
  private static final long VAULT_DEFAULT_SECONDS = Duration.ofDays(32).toSeconds();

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

  /** Adds one warning about all roles whose tokens may end earlier here than in the source. */
  static void reportShorterLifetimes(List<VaultRole> roles, ImportReport report) {
    List<VaultRole> shortened = roles.stream().filter(TokenSettings::mayEndEarlier).toList();
    shortened.stream().mapToLong(TokenSettings::maxTtlInVault).max().ifPresent(max -> report.warn("token lifetimes",
        "in Vault, tokens last up to " + GoDuration.format(Duration.ofSeconds(max))
            + "; here they need a renewal within"
            + " SPIKE_NEXUS_TOKEN_TTL (1h unless set) and a new login within 24h. Check the clients of "
            + String.join(", ", shortened.stream().map(VaultRole::fullName).toList())));
  }

  private static boolean mayEndEarlier(VaultRole role) {
    IssuerRole login = role.login();
    if (login != null && login.tokenType().equals("periodic"))
      return login.maxTtlSeconds() != role.fields().number("token_explicit_max_ttl");
    if (login == null || login.ttlSeconds() == 0)
      return maxTtlInVault(role) > Duration.ofHours(1).toSeconds();
    return !login.tokenType().equals("batch") && maxTtlInVault(role) > MAX_RENEWAL_SECONDS;
  }

  private static long maxTtlInVault(VaultRole role) {
    return LongStream.of(role.fields().number("token_explicit_max_ttl"), role.fields().number("token_max_ttl"),
        role.method().lifetime("max_lease_ttl", Long.MAX_VALUE)).filter(limit -> limit > 0).min()
        .orElse(VAULT_DEFAULT_SECONDS);
  }

  static TokenSettings of(IssuerRole role) {
    return new TokenSettings(role.tokenType(), role.ttlSeconds(), role.maxTtlSeconds());
  }

  IssuerRole applyTo(IssuerRole role) {
    return new IssuerRole(role.name(), role.spiffeId(), role.boundClaims(), type, ttl, maxTtl, role.id(),
        role.groupsClaim(),
        role.appRole(), role.groupsFilter(), role.tokenCreation());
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
