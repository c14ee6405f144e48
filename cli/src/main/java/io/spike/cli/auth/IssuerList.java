package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code spike auth issuer list} command: lists the trusted JWT issuers of the cluster or of one tenant. */
final class IssuerList extends ClusterVerb {

  IssuerList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(
        IssuerFlags
            .addTenantTo(Command.named("list", "", "List the cluster-wide (system) issuers, or those of one tenant.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      List<Issuer> issuers = client
          .call(AuthEndpoints.LIST_ISSUERS, IssuerRequest.extended(IssuerFlags.tenant(parsed), ""))
          .issuers();
      new Renderer(console.out(), format).print(issuers.stream().map(IssuerGet::document).toList(), () -> {
        Table table = new Table("NAME", "ISSUER", "KEYS", "ROLES");
        issuers.forEach(issuer -> table.row(issuer.name(), issuer.isAppRole() ? "AppRole" : issuer.issuer(),
            IssuerGet.keySource(issuer),
            issuer.roles().stream().map(IssuerRole::name).collect(Collectors.joining(", "))));
        console.out().print(issuers.isEmpty() ? "No issuers found.\n" : table.toString());
      });
      return ExitCode.OK;
    };
  }
}
