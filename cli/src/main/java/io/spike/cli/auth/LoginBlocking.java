package io.spike.cli.auth;

import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.IssuerRequest;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.audit.AuditExposureReport;
import io.spike.cli.audit.IncidentGet;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.LoginArgument;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;

/** The commands {@code spike auth block} and {@code unblock}. */
final class LoginBlocking extends ClusterVerb {

  private static final String SCHEME = "spiffe:";
  private static final String PERSON = "person";

  private final boolean isBlock;

  LoginBlocking(boolean isBlock) {
    super(/* write= */ true);
    this.isBlock = isBlock;
  }

  @Override
  protected Command declareCommand() {
    return isBlock
        ? Command.named("block", "<who>",
            "Block a login or SPIFFE ID, revoke its tokens, and open an incident that lists what it took.",
            """
                A login is ISSUER:SUBJECT, or tenants/TENANT/ISSUER:SUBJECT, as audit records show it. Case is ignored.
                A person's block also holds at the provider's other issuers: in all tenants for a system issuer, else in its tenant.
                For a certificate, name its exact SPIFFE ID, or person:NAME. Only a superuser can block those.

                Examples:
                  spike auth block sso:ann@example.org
                  spike auth block person:alice
                  spike auth block spiffe://example.org/spike/pilot/role/superuser/alice""")
        : Command.named("unblock", "<who>", "Lift the block of a login or SPIFFE ID. Its earlier tokens stay revoked.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String who = parsed.arguments(1, 1).getFirst();
    if (who.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
      return changeId(who, console);
    Call byLogin = changeLogin(who, console);
    return who.startsWith(PERSON + ":")
        ? client -> (hasIssuerNamedPerson(client) ? byLogin : changeId(who, console)).run(client)
        : byLogin;
  }

  /** Its logins keep their spelling. The server's resolver needs the audit index, whose lag must not delay a block. */
  private static boolean hasIssuerNamedPerson(SpikeClient client) {
    return client.call(AuthEndpoints.LIST_ISSUERS, IssuerRequest.extended("", "")).issuers().stream()
        .anyMatch(issuer -> issuer.name().equals(PERSON));
  }

  private Call changeId(String who, Console console) {
    return client -> {
      BlockIdResponse response = client.call(isBlock ? AuthEndpoints.BLOCK_ID : AuthEndpoints.UNBLOCK_ID,
          new BlockIdRequest(who, ""));
      String id = response.spiffeId();
      console.out().println("SPIFFE ID '" + EscapedIds.toReadable(id) + (isBlock
          ? "' is blocked, and its tokens are revoked."
          : "' is unblocked. All its unexpired certificates work again."));
      response.warnings().forEach(warning -> console.notice("warning: " + warning));
      if (!isBlock)
        return ExitCode.OK;
      printIncident(client, console, id, response.incident());
      return AuditExposureReport.printForId(client, console, id);
    };
  }

  private Call changeLogin(String login, Console console) throws CommandException {
    BlockLoginRequest request = LoginArgument.parse(login);
    return client -> {
      BlockLoginResponse response = client.call(isBlock ? AuthEndpoints.BLOCK : AuthEndpoints.UNBLOCK, request);
      console.out()
          .println("Login '" + login + (isBlock ? "' is blocked, and its tokens are revoked." : "' is unblocked."));
      response.warnings().forEach(warning -> console.notice("warning: " + warning));
      if (isBlock)
        printIncident(client, console, login, response.incident());
      int exitCode = isBlock ? AuditExposureReport.printForLogin(client, console, login) : ExitCode.OK;
      for (String subject : response.blockedSubjects()) {
        String other = login.substring(0, login.length() - request.subject().length()) + subject;
        console.out().println("The same account has used '" + other
            + (isBlock ? "', which is blocked too." : "', and cannot log in until that is unblocked too."));
        if (isBlock)
          exitCode = Math.max(exitCode, AuditExposureReport.printForLogin(client, console, other));
      }
      return exitCode;
    };
  }

  /** The block holds whatever happens here. */
  private static void printIncident(SpikeClient client, Console console, String subject, String incident) {
    try {
      if (incident.isEmpty()) {
        IncidentGet.printPreview(client, console, subject);
      } else {
        IncidentGet.printSummary(client, console, incident);
      }
    } catch (SpikeException e) {
      console.notice("warning: cannot list the credentials and keys that it took, so the list below has only"
          + " secrets: " + e.getMessage());
    }
  }
}
