package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike auth issuer delete} command: deletes a trusted JWT issuer and revokes its tokens. */
final class IssuerDelete extends ClusterVerb {

  IssuerDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(IssuerFlags.addTenantTo(
        Command.named("delete", "<name>",
            "Delete an issuer and revoke all its tokens. Its blocks stay. Prompts for confirmation.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    return client -> {
      Issuer issuer = IssuerLookup.get(client, IssuerFlags.tenant(parsed), name);
      if (Confirmation.confirm(parsed, console, "Delete issuer '" + name + "' and revoke all its tokens?")) {
        client.call(AuthEndpoints.DELETE_ISSUER, new IssuerRequest(issuer.tenant(), name));
        console.out().println("Issuer '" + name + "' deleted.");
      }
      return ExitCode.OK;
    };
  }
}
