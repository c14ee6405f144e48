package io.spike.cli.auth;

import io.spike.api.SecretIdsRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike auth secret-id revoke} command. */
final class SecretIdRevoke extends ClusterVerb {

  SecretIdRevoke() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerFlags.addTenantTo(Command.named("revoke", "<issuer> <role> <accessor>", "Revoke a secret ID.",
        "Its tokens stay valid. After a leak, also run 'spike auth revoke-tokens ISSUER:ROLE'."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(3, 3);
    return client -> {
      String tenant = IssuerFlags.tenantOrOwn(parsed, client);
      SecretIdCalls.call(client, AuthEndpoints.REVOKE_SECRET_ID,
          new SecretIdsRequest(tenant, names.getFirst(), names.get(1), names.get(2)));
      console.out().println("Secret ID revoked. Its tokens stay valid; to revoke all tokens of the role,"
          + " run 'spike auth revoke-tokens " + (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + names.getFirst()
          + ":"
          + names.get(1) + "'.");
      return ExitCode.OK;
    };
  }
}
