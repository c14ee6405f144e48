package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike auth role delete} command: deletes a JWT issuer's role and revokes its tokens. */
final class RoleDelete extends ClusterVerb {

  RoleDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addTo(IssuerFlags.addTenantTo(Command.named("delete", "<issuer> <role>",
        "Delete a login role and revoke its tokens. Prompts for confirmation.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    String name = names.get(1);
    return client -> {
      Issuer old = IssuerLookup.get(client, IssuerFlags.tenant(parsed), names.getFirst());
      List<IssuerRole> others = IssuerLookup.rolesExcept(old, IssuerLookup.requireRole(old, name).name());
      IssuerWriter writer = new IssuerWriter(client, parsed, console);
      if (writer.isDryRun()
          || Confirmation.confirm(parsed, console, "Delete role '" + name + "' and revoke its tokens?"))
        writer.replaceConfirmed(old, old.with(others, 0));
      return ExitCode.OK;
    };
  }
}
