package io.spike.cli.auth;

import io.spike.api.AppRoleSettings;
import io.spike.api.IssuerRole;
import io.spike.cli.command.Durations;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The flags that describe a JWT issuer's role: which JWTs it accepts, and the SPIFFE ID and token that they get. */
final class RoleFlags {

  static final String GROUPS_CLAIM = "--groups-claim";
  private static final String GROUPS_FILTER = "--groups-filter";
  private static final String TOKEN_TYPE = "--token-type";
  private static final String TOKEN_CREATION = "--token-creation";
  private static final String TTL = "--ttl";
  private static final String MAX_TTL = "--max-ttl";

  private static final String ROLE_ID = "--role-id";
  private static final String SECRET_ID_TTL = "--secret-id-ttl";
  private static final String SECRET_ID_USES = "--secret-id-uses";
  static final String BOUND_CIDR = "--bound-cidr";

  private RoleFlags() {}

  static Command addTo(Command command) {
    return IssuerFlags.addBoundClaimTo(IssuerFlags.addTenantTo(command))
        .with(Flag.value("TEMPLATE",
            "SPIFFE ID to assign, or only its path; a segment such as {sub} is replaced by that JWT claim",
            IssuerFlags.SPIFFE_ID))
        .with(
            Flag.value("CLAIM", "the claim that lists the caller's groups, to which policies can grant", GROUPS_CLAIM))
        .with(Flag.value("PATTERN", "keep only the groups that match; * matches any text (default: all)", GROUPS_FILTER)
            .repeatable())
        .with(Flag.value("TYPE",
            "batch, service or periodic (default: batch for Vault clients with a JWT, otherwise service)",
            TOKEN_TYPE).withChoices("batch", "service", "periodic"))
        .with(Flag.value("DURATION", "how long a token is valid without renewal (default and maximum: "
            + "the server's SPIKE_NEXUS_TOKEN_TTL, 1h unless set)", TTL))
        .with(Flag.value("DURATION", "how long a token can be renewed (default: 24h; no limit if periodic)", MAX_TTL))
        .with(Flag.value("RULE", "allow or deny that a token creates child tokens, as Terraform does (default: deny)",
            TOKEN_CREATION).withChoices(IssuerRole.ALLOW, IssuerRole.DENY))
        .with(Flag.value("ID", "AppRole: the role ID (default: the current one, or a random one)", ROLE_ID))
        .with(Flag.value("DURATION", "AppRole: how long a new secret ID is valid (default: no limit)", SECRET_ID_TTL))
        .with(Flag.value("COUNT", "AppRole: how often a new secret ID can log in (default: no limit)", SECRET_ID_USES))
        .with(Flag.value("CIDR", "AppRole: accept logins only from this address range", BOUND_CIDR).repeatable());
  }

  static boolean hasAny(ParsedArguments parsed) {
    return Stream
        .of(IssuerFlags.SPIFFE_ID, IssuerFlags.BOUND_CLAIM, GROUPS_CLAIM, GROUPS_FILTER, TOKEN_TYPE, TTL, MAX_TTL,
            TOKEN_CREATION)
        .anyMatch(parsed::has) || hasAppRoleFlag(parsed);
  }

  private static boolean hasAppRoleFlag(ParsedArguments parsed) {
    return Stream.of(ROLE_ID, SECRET_ID_TTL, SECRET_ID_USES, BOUND_CIDR).anyMatch(parsed::has);
  }

  /** Reads the flags. The result replaces the fields and the bound claims of a role that a flag names. */
  static UnaryOperator<IssuerRole> parseUpdate(ParsedArguments parsed) throws CommandException {
    Map<String, List<String>> given = IssuerFlags.boundClaims(parsed);
    long ttl = seconds(parsed, TTL);
    long maxTtl = seconds(parsed, MAX_TTL);
    long secretIdTtl = seconds(parsed, SECRET_ID_TTL);
    long uses = count(parsed, SECRET_ID_USES);
    return old -> {
      Map<String, List<String>> claims = new TreeMap<>(old.boundClaims());
      claims.putAll(given);
      AppRoleSettings settings = old.appRoleOrDefaults();
      AppRoleSettings updated = new AppRoleSettings(parsed.value(ROLE_ID, settings.roleId()),
          secretIdTtl == 0 ? settings.secretIdTtlSeconds() : secretIdTtl, uses == 0 ? settings.secretIdUses() : uses,
          parsed.has(BOUND_CIDR) ? parsed.values(BOUND_CIDR) : settings.boundCidrs());
      return new IssuerRole(old.name(), parsed.value(IssuerFlags.SPIFFE_ID, old.spiffeId()), claims,
          parsed.value(TOKEN_TYPE, old.tokenType()), ttl == 0 ? old.ttlSeconds() : ttl,
          maxTtl == 0 ? old.maxTtlSeconds() : maxTtl, 0, parsed.value(GROUPS_CLAIM, old.groupsClaim()),
          hasAppRoleFlag(parsed) ? updated : old.appRole(),
          parsed.has(GROUPS_FILTER) ? parsed.values(GROUPS_FILTER) : old.groupsFilter(),
          parsed.value(TOKEN_CREATION, old.tokenCreation()));
    };
  }

  /** 0 if the flag is absent. */
  static long count(ParsedArguments parsed, String flag) throws CommandException {
    if (parsed.has(flag) && parsed.number(flag) < 1)
      throw CommandException.usage(flag + " must be at least 1.");
    return parsed.has(flag) ? parsed.number(flag) : 0;
  }

  /** 0 if the flag is absent. */
  static long seconds(ParsedArguments parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      return 0;
    try {
      Duration duration = Durations.parse(parsed.value(flag, ""));
      if (duration.toSeconds() < 1 || duration.toNanosPart() != 0)
        throw new IllegalArgumentException("it must be a whole number of seconds, such as 90s or 15m");
      return duration.toSeconds();
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(flag + ": " + e.getMessage() + ".");
    }
  }
}
