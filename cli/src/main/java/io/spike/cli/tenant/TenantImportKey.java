package io.spike.cli.tenant;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/**
 * The {@code spike tenant get-import-key} command: prints the public key for which another cluster encrypts a tenant that
 * it exports to this one.
 */
public final class TenantImportKey extends ClusterVerb {

  public TenantImportKey() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("get-import-key", "",
        "Print this cluster's public key for tenant imports.",
        "Pass it to 'spike tenant export --for' on the source cluster. The key is not secret and does "
            + "not change.\n" + "Its private key never leaves this cluster's nodes.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    return client -> {
      console.out().println(client.tenants().importKey());
      return ExitCode.OK;
    };
  }
}
