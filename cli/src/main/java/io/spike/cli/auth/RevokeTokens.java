package io.spike.cli.auth;

import io.spike.api.BlockLoginRequest;
import io.spike.api.RevokeTokenRequest;
import io.spike.api.RevokeTokenResponse;
import io.spike.api.RevokeTokensRequest;
import io.spike.api.RevokeTokensResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.LoginArgument;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.SpiffeId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The {@code spike auth revoke-tokens} command. */
final class RevokeTokens extends ClusterVerb {

  private static final String SCHEME = "spiffe:/";
  private static final String REFUSE_JWTS = "--refuse-earlier-jwts";
  private static final String ACCESSOR = "--accessor";

  RevokeTokens() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("revoke-tokens", "[<who>]", "Revoke all tokens of a login or an SVID, without blocking it.",
        """
            Name a login as ISSUER:SUBJECT or tenants/TENANT/ISSUER:SUBJECT; case is ignored. A SPIFFE ID selects only the
            tokens that an SVID obtained. Batch tokens and tokens created from others are included. The identity can log in again.

            Examples:
              spike auth revoke-tokens approle:web
              spike auth revoke-tokens spiffe://example.org/workload/web
              spike auth revoke-tokens kubernetes:system:serviceaccount:shop:web --refuse-earlier-jwts""")
        .with(Flag.toggle("also refuse the login's JWTs issued so far; healthy pods then wait for their next one",
            REFUSE_JWTS))
        .with(Flag.value("ACCESSOR", "instead of <who>, revoke only this token and those created from it", ACCESSOR));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    if (parsed.has(ACCESSOR))
      return revokeByAccessor(parsed, console);
    String who = parsed.arguments(1, 1).getFirst();
    if (!who.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
      return revokeByLogin(who, parsed.has(REFUSE_JWTS), console);
    if (parsed.has(REFUSE_JWTS))
      throw CommandException.usage(REFUSE_JWTS + " requires a login, as ISSUER:SUBJECT.");
    return revokeById(who, console);
  }

  private static Call revokeByAccessor(ParsedArguments parsed, Console console) throws CommandException {
    if (!parsed.arguments(0, 1).isEmpty() || parsed.has(REFUSE_JWTS))
      throw CommandException.usage(ACCESSOR + " names one token; omit <who> and " + REFUSE_JWTS + ".");
    RevokeTokenRequest request = new RevokeTokenRequest(parsed.value(ACCESSOR, ""));
    return client -> {
      RevokeTokenResponse response = client.call(AuthEndpoints.REVOKE_TOKEN, request);
      console.out().println("This token of '" + EscapedIds.toReadable(response.spiffeId()) + "' is revoked"
          + (response.warnings().isEmpty() ? ", with all tokens created from it." : "."));
      response.warnings().forEach(warning -> console.notice("warning: " + warning));
      return response.warnings().isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
    };
  }

  private static Call revokeById(String who, Console console) throws CommandException {
    String id;
    try {
      id = SpiffeId.parse(EscapedIds.fromReadable(who)).toString();
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid SPIFFE ID: " + e.getMessage() + ".");
    }
    return client -> {
      client.call(AuthEndpoints.REVOKE_TOKENS, new RevokeTokensRequest(id, "", "", ""));
      console.out().println("All tokens that an SVID obtained for '" + id + "' are revoked.");
      console.out().println("The SVID still works and can log in again; to stop that, run 'spike auth block " + id
          + "', or remove its entry in SPIRE.");
      console.out().println("Tokens that an issuer gave this ID stay valid; to revoke those, name their login.");
      console.out().println(spellingAdvice("actor"));
      return ExitCode.OK;
    };
  }

  private static Call revokeByLogin(String login, boolean refusesJwts, Console console) throws CommandException {
    BlockLoginRequest names = LoginArgument.parse(login);
    RevokeTokensRequest request = new RevokeTokensRequest("", names.tenant(), names.issuer(), names.subject(),
        refusesJwts);
    String issuer = login.substring(0, login.indexOf(':') + 1);
    return client -> {
      RevokeTokensResponse response = client.call(AuthEndpoints.REVOKE_TOKENS, request);
      console.out().println("All tokens of login '" + login + "' are revoked.");
      for (String subject : response.otherSubjects())
        console.out().println("The same account has used '" + issuer + subject
            + "', whose tokens are revoked too.");
      response.warnings().forEach(warning -> console.notice("warning: " + warning));
      Instant refusedUntil = response.jwtsRefusedUntil();
      if (refusedUntil != null) {
        console.out().println(
            "Its JWTs issued up to " + refusedUntil.truncatedTo(ChronoUnit.SECONDS) + " no longer log in.");
        console.out().println("Healthy pods with this login now wait for their next JWT, by default for up to 48"
            + " minutes; restart them to get one at once.");
      } else {
        console.out().println("It can log in again with a valid JWT or secret ID; to stop that, run 'spike auth block "
            + ShellWord.of(login) + "'.");
        console.out().println("If a JWT has leaked, repeat this command with " + REFUSE_JWTS + ".");
      }
      console.out().println(spellingAdvice("login"));
      return ExitCode.OK;
    };
  }

  private static String spellingAdvice(String field) {
    return "Whether this name had any token is unknown; check its spelling against 'spike audit query --group-by "
        + field + "'.";
  }
}
