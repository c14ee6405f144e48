package io.spike.cli.auth;

import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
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

  private final boolean isBlock;

  LoginBlocking(boolean isBlock) {
    super(/* write= */ true);
    this.isBlock = isBlock;
  }

  @Override
  protected Command declareCommand() {
    return isBlock
        ? Command.named("block", "<login>",
            "Block a login, revoke all its tokens, and open an incident that lists what it took.",
            """
                The login is ISSUER:SUBJECT, or tenants/TENANT/ISSUER:SUBJECT, as audit records show it. Case is ignored.

                Example:
                  spike auth block sso:ann@example.org""")
        : Command.named("unblock", "<login>", "Let a blocked login log in again. Its earlier tokens stay revoked.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String login = parsed.arguments(1, 1).getFirst();
    BlockLoginRequest request = LoginArgument.parse(login);
    return client -> {
      BlockLoginResponse response = client.call(isBlock ? AuthEndpoints.BLOCK : AuthEndpoints.UNBLOCK, request);
      console.out()
          .println("Login '" + login + (isBlock ? "' is blocked, and its tokens are revoked." : "' is unblocked."));
      response.warnings().forEach(warning -> console.notice("warning: " + warning));
      if (isBlock)
        printIncident(client, console, login, response);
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
  private static void printIncident(SpikeClient client, Console console, String login, BlockLoginResponse response) {
    try {
      if (response.incident().isEmpty()) {
        IncidentGet.printPreview(client, console, login);
      } else {
        IncidentGet.printSummary(client, console, response.incident());
      }
    } catch (SpikeException e) {
      console.notice("warning: cannot list the credentials and keys that this login took, so the list below has only"
          + " secrets: " + e.getMessage());
    }
  }
}
