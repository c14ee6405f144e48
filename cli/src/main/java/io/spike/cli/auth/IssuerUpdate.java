package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.function.UnaryOperator;

/** The {@code spike auth issuer update} command: changes the given settings of a trusted JWT issuer. */
final class IssuerUpdate extends ClusterVerb {

  IssuerUpdate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addTo(IssuerFlags.addTo(Command.named("update", "<name>", "Change the settings of an issuer.",
        """
            --bound-claim replaces the values of the claim that it names, and any other flag its whole setting. To remove
            a setting, use 'spike auth issuer apply'. The command names the conditions that it removes, and prompts first.
            New keys keep existing tokens valid. Changing --issuer or --bound-claim, or removing an audience, revokes them.

            Example:
              kubectl get --raw /openid/v1/jwks | spike auth issuer update kubernetes --keys -""")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    UnaryOperator<Issuer> changes = IssuerFlags.parseUpdate(parsed, console);
    return client -> {
      Issuer old = IssuerLookup.get(client, IssuerFlags.tenant(parsed), name);
      new IssuerWriter(client, parsed, console).replace(old, changes.apply(old));
      return ExitCode.OK;
    };
  }
}
