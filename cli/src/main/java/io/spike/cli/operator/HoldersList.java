package io.spike.cli.operator;

import io.spike.api.EmptyRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;

/** The {@code spike operator holders list} command. */
final class HoldersList extends ClusterVerb {

  HoldersList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("list", "", "List the holders, and when each last decrypted a challenge.",
        "Also names the backups that need former holders or plain shards.\n\nExample:\n  spike operator holders list"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      HoldersResponse holders = client.call(OperatorEndpoints.LIST_HOLDERS, new EmptyRequest());
      new Renderer(console.out(), format).print(RawJson.of(Codecs.of(HoldersResponse.class).encode(holders)),
          () -> HolderTable.print(holders, console.out()));
      return ExitCode.OK;
    };
  }
}
