package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.function.UnaryOperator;

/** The {@code spike auth role update} command: changes the given settings of a JWT issuer's role. */
final class RoleUpdate extends ClusterVerb {

  RoleUpdate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addTo(RoleFlags.addTo(
        Command.named("update", "<issuer> <role>", "Change some settings of a login role, and keep the others.",
            """
                --bound-claim replaces the values of the claim that it names. To remove a setting, use 'spike auth role put'.
                Changing the SPIFFE ID or a bound claim revokes the role's tokens. A shorter lifetime limits their renewals.
                Example:
                  spike auth role update github deploy --ttl 10m""")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    if (!RoleFlags.hasAny(parsed))
      throw CommandException.usage("specify a setting to change, such as --ttl 10m.");
    UnaryOperator<IssuerRole> changes = RoleFlags.parseUpdate(parsed);
    return client -> {
      Issuer old = IssuerLookup.get(client, IssuerFlags.tenant(parsed), names.getFirst());
      new IssuerWriter(client, parsed, console).replace(old,
          IssuerLookup.withRole(old, changes.apply(IssuerLookup.requireRole(old, names.get(1)))));
      return ExitCode.OK;
    };
  }
}
