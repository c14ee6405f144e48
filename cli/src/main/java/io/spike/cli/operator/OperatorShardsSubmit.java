package io.spike.cli.operator;

import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ResultCode;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator shards submit} command: submits one recovery shard of the root key to unseal the cluster. */
public final class OperatorShardsSubmit extends ClusterVerb {

  public OperatorShardsSubmit() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("submit", "", "Submit one recovery shard to unseal the cluster. Requires the 'restore' role.",
        "Prompts for the shard without echoing it, or reads a recovery file from standard input. Repeat with",
        "other shards until the threshold is reached. Submit them in one sitting: a leader change "
            + "resets progress.\nExits with 6 if the root key is restored but too few Keepers respond."
            + "\n\nExamples:"
            + "\n  spike operator shards submit < spike.recovery.1.txt"
            + "\n  gpg --decrypt shard.asc | spike operator shards submit");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    RestoreRequest shard = ShardReader.readOne(console, "Enter recovery shard: ");
    return client -> {
      try (RestoreRequest request = shard) {
        RestoreAnswer response = client.restore(request);
        String note = response.note();
        if (note != null)
          console.err().println("spike: " + note);
        if (response.needsKeepers()) {
          ResultCode.NEEDS_KEEPERS.record(console);
          console.out().print("\n  The root key is restored, but SPIKE is not ready until its Keepers run.\n\n");
          return ExitCode.NOT_READY;
        }
        if (response.restored())
          ResultCode.UNSEALED.record(console);
        console.out().print(response.restored()
            ? "\n  SPIKE is now restored and ready to use.\n\n"
            : "\n  Shards collected:  " + response.collected() + "\n  Shards remaining:  " + response.remaining()
                + "\n  Run 'spike operator shards submit' again with another shard.\n\n");
        return ExitCode.OK;
      }
    };
  }
}
