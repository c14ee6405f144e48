package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike tenant seal} command: makes all nodes wipe one tenant's keys from memory. */
public final class TenantSeal extends ClusterVerb {

  public TenantSeal() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("seal", "<name>",
        "Seal a tenant: all nodes wipe its keys from memory until 'spike tenant unseal'.",
        "Its data stays stored and encrypted. Other tenants are not affected.",
        "Prompts for confirmation if the tenant holds its own key."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    return client -> {
      if (!Confirmation.isConfirmed(parsed) && !isConfirmed(parsed, console, client.tenants().get(name)))
        return ExitCode.OK;
      console.out().println("Tenant " + name + " is " + client.tenants().seal(name).state() + ".");
      return ExitCode.OK;
    };
  }

  private static boolean isConfirmed(ParsedArguments parsed, Console console, TenantDetails tenant)
      throws CommandException {
    return tenant.shards() == 0 || tenant.state().equals("sealed") || Confirmation.warnAndConfirm(parsed, console,
        "unsealing tenant " + tenant.name() + " takes " + tenant.threshold() + " of its key holders' " + tenant.shards()
            + " shards, and its data is lost without them; if any are missing, run 'spike tenant hold-key' first");
  }
}
