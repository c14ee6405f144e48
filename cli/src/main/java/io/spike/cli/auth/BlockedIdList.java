package io.spike.cli.auth;

import io.spike.api.BlockedIdsResponse;
import io.spike.api.EmptyRequest;
import io.spike.api.access.EscapedIds;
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
import java.time.temporal.ChronoUnit;

/** The {@code spike auth blocked-ids} command. */
final class BlockedIdList extends ClusterVerb {

  BlockedIdList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("blocked-ids", "", "List the blocked SPIFFE IDs.",
        "For the blocked logins of an issuer, run 'spike auth issuer get'."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      BlockedIdsResponse response = client.call(AuthEndpoints.LIST_BLOCKED_IDS, new EmptyRequest());
      new Renderer(console.out(), format)
          .print(RawJson.of(AuthEndpoints.LIST_BLOCKED_IDS.responseCodec().encode(response)), () -> {
            Table table = new Table("SPIFFE ID", "BLOCKED", "BY");
            response.blocks().forEach(block -> table.row(EscapedIds.toReadable(block.spiffeId()),
                block.blockedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                block.login().isEmpty() ? EscapedIds.toReadable(block.blockedBy()) : block.login()));
            console.out().print(response.blocks().isEmpty() ? "No SPIFFE ID is blocked.\n" : table.toString());
          });
      return ExitCode.OK;
    };
  }
}
