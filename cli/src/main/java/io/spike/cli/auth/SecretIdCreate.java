package io.spike.cli.auth;

import io.spike.api.CreateSecretIdRequest;
import io.spike.api.CreateSecretIdResponse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The {@code spike auth secret-id create} command. */
final class SecretIdCreate extends ClusterVerb {

  private static final String TTL = "--ttl";
  private static final String USES = "--uses";
  private static final String METADATA = "--metadata";

  SecretIdCreate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(IssuerFlags.addTenantTo(Command.named("create", "<issuer> <role>",
        "Create a secret ID, with which a machine can log in as the role.", """
            Prints the secret ID, which cannot be read again. The role ID and the accessor go to standard error.
            The limits default to the role's, and can only be stricter.

            Example:
              spike auth secret-id create approle web --ttl 10m --uses 1 --metadata host=web-1 > secret-id"""))
        .with(Flag.value("DURATION", "how long it is valid", TTL))
        .with(Flag.value("COUNT", "how often it can log in", USES))
        .with(Flag.value("CIDR", "accept it only from this address range", RoleFlags.BOUND_CIDR).repeatable())
        .with(Flag.value("KEY=VALUE", "a label for listings", METADATA).repeatable()));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(2, 2);
    Format format = Format.of(parsed);
    OptionalLong ttl = parsed.has(TTL) ? OptionalLong.of(RoleFlags.seconds(parsed, TTL)) : OptionalLong.empty();
    OptionalLong uses = parsed.has(USES) ? OptionalLong.of(RoleFlags.count(parsed, USES)) : OptionalLong.empty();
    Map<String, String> metadata = parsed.pairs(METADATA);
    return client -> {
      CreateSecretIdResponse created = SecretIdCalls.call(client, AuthEndpoints.CREATE_SECRET_ID,
          new CreateSecretIdRequest(IssuerFlags.tenantOrOwn(parsed, client), names.getFirst(), names.get(1), ttl, uses,
              parsed.values(RoleFlags.BOUND_CIDR), metadata, ""));
      new Renderer(console.out(), format).print(new Fields().add("roleId", created.roleId())
          .add("secretId", created.secretId()).add("details", SecretIdList.document(created.details())), () -> {
            console.out().println(created.secretId());
            console.notice("role ID " + created.roleId() + ", accessor " + created.details().accessor() + ", expires "
                + SecretIdList.formatExpiry(created.details()) + ", uses "
                + IssuerGet.formatUses(created.details().usesLeft()));
          });
      return ExitCode.OK;
    };
  }
}
