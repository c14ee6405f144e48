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
import java.util.Map;

/** The {@code spike auth role put} command: creates or replaces a role, which maps an issuer's JWTs to a SPIFFE ID. */
final class RolePut extends ClusterVerb {

  RolePut() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addTo(RoleFlags.addTo(
        Command.named("put", "<issuer> <role>", "Create or replace a login role, which maps JWTs to a SPIFFE ID.",
            """
                --spiffe-id is required. Settings that you omit are removed: the command names them, and prompts first.
                To keep them, use 'spike auth role update'. Changing a role's SPIFFE ID or bound claims revokes its tokens.
                Examples:
                  spike auth role put github deploy --spiffe-id /ci/deploy --bound-claim ref=refs/heads/main
                  spike auth role put sso admin --spiffe-id '/spike/pilot/role/superuser/{sub}' --bound-claim groups=ops""")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    if (!parsed.has(IssuerFlags.SPIFFE_ID))
      throw CommandException.usage(
          IssuerFlags.SPIFFE_ID + " is required; to change some settings of a role, use 'spike auth role update'.");
    IssuerRole role = RoleFlags.parseUpdate(parsed).apply(new IssuerRole(names.get(1), "", Map.of(), "", 0, 0, 0));
    return client -> {
      Issuer old = IssuerLookup.get(client, IssuerFlags.tenant(parsed), names.getFirst());
      new IssuerWriter(client, parsed, console).replace(old, IssuerLookup.withRole(old, role));
      return ExitCode.OK;
    };
  }
}
