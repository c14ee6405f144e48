package io.spike.cli.auth;

import io.spike.api.GoDuration;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** {@code spike auth role put}. */
final class RolePut extends ClusterVerb {

  private static final String TOKEN_TYPE = "--token-type";
  private static final String TTL = "--ttl";
  private static final String MAX_TTL = "--max-ttl";

  RolePut() {
    super(true);
  }

  @Override
  protected Command declare() {
    return IssuerFlags.addBoundClaimTo(IssuerFlags.addTenantTo(
        Command.named("put", "<issuer> <role>", "Create or replace a role, which maps an issuer's JWTs to a SPIFFE ID.",
            """
                Changing a role's SPIFFE ID or bound claims revokes its tokens.

                Examples:
                  spike auth role put github deploy --spiffe-id /ci/deploy --bound-claim ref=refs/heads/main
                  spike auth role put sso admin --spiffe-id '/spike/pilot/role/superuser/{sub}' --bound-claim groups=ops""")))
        .with(Flag.value("TEMPLATE",
            "SPIFFE ID to assign, or only its path; a segment such as {sub} is replaced by that JWT claim; "
                + "required",
            IssuerFlags.SPIFFE_ID))
        .with(Flag.value("TYPE", "batch, service or periodic (default: batch for Vault clients, otherwise service)",
            TOKEN_TYPE).withChoices("batch", "service", "periodic"))
        .with(Flag.value("DURATION", "how long a token is valid without renewal (default and maximum: "
            + "the server's SPIKE_NEXUS_TOKEN_TTL, 1h unless set)", TTL))
        .with(Flag.value("DURATION", "how long a token can be renewed (default: 24h; no limit if periodic)", MAX_TTL));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    if (!parsed.has(IssuerFlags.SPIFFE_ID))
      throw CommandException.usage(IssuerFlags.SPIFFE_ID + " is required.");
    IssuerRole role = new IssuerRole(names.get(1), parsed.value(IssuerFlags.SPIFFE_ID, ""),
        IssuerFlags.boundClaims(parsed), parsed.value(TOKEN_TYPE, ""), seconds(parsed, TTL), seconds(parsed, MAX_TTL),
        0);
    return client -> {
      Issuer old = IssuerCalls.get(client, IssuerFlags.tenant(parsed), names.getFirst());
      IssuerCalls.replace(client, console, old, old.with(
          Stream.concat(old.roles().stream().filter(other -> !other.name().equals(role.name())), Stream.of(role))
              .toList(),
          0));
      return ExitCode.OK;
    };
  }

  private static long seconds(Parsed parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      return 0;
    try {
      Duration duration = GoDuration.parse(parsed.value(flag, ""));
      if (duration.toSeconds() < 1 || duration.toNanosPart() != 0)
        throw new IllegalArgumentException("it must be a whole number of seconds, such as 90s or 15m");
      return duration.toSeconds();
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(flag + ": " + e.getMessage() + ".");
    }
  }
}
