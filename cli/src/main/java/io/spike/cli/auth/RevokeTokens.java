package io.spike.cli.auth;

import io.spike.api.BlockLoginRequest;
import io.spike.api.ResolveSubjectResponse;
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
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code spike auth revoke-tokens} command. */
final class RevokeTokens extends ClusterVerb {

  private static final String REFUSE_JWTS = "--refuse-earlier-jwts";
  private static final String ACCESSOR = "--accessor";

  RevokeTokens() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("revoke-tokens", "[<who>]", "Revoke all tokens of a login or an SVID, without blocking it.",
        """
            WHO is one identity as in 'spike access grant'. A SPIFFE ID selects all tokens with that ID, also those of logins.
            Batch tokens and tokens created from others are included. The identity can log in again.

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
    String who = SubjectTargets.requireName(parsed.arguments(1, 1).getFirst());
    boolean refusesJwts = parsed.has(REFUSE_JWTS);
    return client -> {
      SubjectTargets targets = SubjectTargets.resolve(client, console, who, false);
      ResolveSubjectResponse subject = targets.subject;
      if (refusesJwts && subject.logins().isEmpty())
        throw CommandException.usage(REFUSE_JWTS + " requires a login, as ISSUER:SUBJECT.");
      Set<String> done = new HashSet<>();
      List<Instant> refusals = new ArrayList<>();
      for (String login : Stream.concat(subject.logins().stream(), subject.coveredLogins().stream()).toList()) {
        if (done.add(login))
          targets.apply(login, false,
              () -> revokeByLogin(client, console, targets, login, refusesJwts, done).ifPresent(refusals::add));
      }
      for (String id : subject.spiffeIds())
        targets.apply(id, false, () -> revokeById(client, console, targets, id));
      int exitCode = targets.finish();
      printNextSteps(console, who, !subject.logins().isEmpty(), refusals);
      return exitCode;
    };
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

  private static void revokeById(SpikeClient client, Console console, SubjectTargets targets, String id) {
    RevokeTokensResponse response = client.call(AuthEndpoints.REVOKE_TOKENS, new RevokeTokensRequest(id, "", "", ""));
    console.out().println((response.coversLogins() ? "All tokens of '" : "The tokens from SVIDs of '") + id
        + "' are revoked.");
    if (!response.coversLogins())
      targets.addGap("tokens that issuers gave a SPIFFE ID may still work; name each login too, or repeat this after"
          + " the upgrade");
  }

  /** Adds the account's other logins to {@code done}, and returns the time up to which JWTs are refused. */
  private static Optional<Instant> revokeByLogin(SpikeClient client, Console console, SubjectTargets targets,
      String login, boolean refusesJwts, Set<String> done) throws CommandException {
    BlockLoginRequest names = LoginArgument.parse(login);
    RevokeTokensResponse response = client.call(AuthEndpoints.REVOKE_TOKENS,
        new RevokeTokensRequest("", names.tenant(), names.issuer(), names.subject(), refusesJwts));
    console.out().println((response.warnings().isEmpty() ? "All tokens" : "Tokens") + " of login '" + login
        + "' are revoked.");
    for (String subject : response.otherSubjects()) {
      String other = login.substring(0, login.indexOf(':') + 1) + subject;
      done.add(other);
      console.out().println("The same account has used '" + other + "', whose tokens are revoked too.");
    }
    response.warnings().forEach(targets::addGap);
    return Optional.ofNullable(response.jwtsRefusedUntil());
  }

  private static void printNextSteps(Console console, String who, boolean hasLogins, List<Instant> refusals) {
    if (!refusals.isEmpty()) {
      console.out().println(
          "Its JWTs issued up to " + refusals.getFirst().truncatedTo(ChronoUnit.SECONDS) + " no longer log in.");
      console.out().println("Healthy pods with this login now wait for their next JWT, by default for up to 48"
          + " minutes; restart them to get one at once.");
    } else {
      console.out().println("It can log in again with a valid " + (hasLogins ? "" : "SVID, ")
          + "JWT or secret ID; to stop that, run 'spike auth block " + ShellWord.of(who) + "'.");
      if (hasLogins)
        console.out().println("If a JWT has leaked, repeat this command with " + REFUSE_JWTS + ".");
    }
    console.out().println("Whether this name had any token is unknown; check its spelling against 'spike audit query"
        + " --group-by " + (hasLogins ? "login" : "actor") + "'.");
  }
}
