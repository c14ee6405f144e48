package io.spike.cli.login;

import io.spike.api.WhoAmIAnswer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The {@code spike whoami} command: shows the caller's identity and roles as the server sees them. */
public final class WhoAmI extends ClusterVerb {

  public WhoAmI() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format
        .addTo(Command.named("whoami", "", "Show your SPIFFE ID, built-in roles and credential, as Nexus sees them."
            + "\n\nExample:" + "\n  spike whoami -f json"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    Format format = Format.of(parsed);
    return client -> {
      WhoAmIAnswer caller = client.whoAmI();
      new Renderer(console.out(), format).print(RawJson.of(AuthEndpoints.WHOAMI.responseCodec().encode(caller)),
          () -> table(caller).print(console.out()));
      return ExitCode.OK;
    };
  }

  private static Table table(WhoAmIAnswer caller) {
    Table table = new Table("Method", caller.method());
    table.row("SPIFFE ID", caller.spiffeId());
    table.row("Roles", caller.roles().isEmpty() ? "-" : String.join(", ", caller.roles()));
    if (!caller.tenant().isEmpty())
      table.row("Tenant", caller.tenant());
    if (!caller.login().isEmpty())
      table.row("Login", caller.login());
    if (!caller.groups().isEmpty())
      table.row("Groups", String.join(", ", caller.groups()));
    Instant expires = caller.expires();
    if (expires != null)
      table.row("Expires", expires.truncatedTo(ChronoUnit.SECONDS).toString());
    return table;
  }
}
