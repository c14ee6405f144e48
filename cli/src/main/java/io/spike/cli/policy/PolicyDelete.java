package io.spike.cli.policy;

import io.spike.api.PolicyDetails;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.OptionalLong;

/** The {@code spike policy delete} command: deletes an access policy after confirmation. */
public final class PolicyDelete extends ClusterVerb {

  public PolicyDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(PolicyArguments.addTenant(PolicyArguments.addName(Command.named("delete", "[name]",
        "Delete a policy. Prompts for confirmation.",
        "The access that it granted is revoked immediately on all nodes."))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = PolicyArguments.name(parsed);
    return client -> {
      PolicyArguments.requireTenant(parsed, client);
      PolicyDetails policy = client.policy(name);
      if (!Confirmation.confirm(parsed, console, "Are you sure you want to delete policy '" + name + "'?"))
        return ExitCode.OK;
      client.deletePolicy(name, policy.version() == 0 ? OptionalLong.empty() : OptionalLong.of(policy.version()));
      console.out().println("Policy deleted successfully.");
      return ExitCode.OK;
    };
  }
}
