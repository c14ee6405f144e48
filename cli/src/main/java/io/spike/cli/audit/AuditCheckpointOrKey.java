package io.spike.cli.audit;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.function.Function;

/**
 * The commands {@code spike audit checkpoint} and {@code spike audit key}: print the log's signed size and Merkle root,
 * or its public key, exactly as the node returns it.
 */
public final class AuditCheckpointOrKey extends ClusterVerb {

  private final String name;
  private final String summary;
  private final Function<SpikeClient, String> fetchText;
  /** Whether this is the {@code checkpoint} command, whose output an external witness can cosign. */
  private final boolean isCheckpoint;

  private AuditCheckpointOrKey(String name, String summary, boolean isCheckpoint,
      Function<SpikeClient, String> fetchText) {
    super(/* write= */ false);
    this.isCheckpoint = isCheckpoint;
    this.name = name;
    this.summary = summary;
    this.fetchText = fetchText;
  }

  public static AuditCheckpointOrKey checkpoint() {
    return new AuditCheckpointOrKey("checkpoint",
        "Print the latest checkpoint: the log's signed size and root hash (C2SP tlog-checkpoint).", true,
        SpikeClient::checkpoint);
  }

  public static AuditCheckpointOrKey key() {
    return new AuditCheckpointOrKey("key", "Print the log's public key, which 'spike audit verify' needs.", false,
        client -> client.logKey() + "\n");
  }

  @Override
  protected Command declareCommand() {
    Command command = Command.named(name, "", summary);
    return isCheckpoint ? WitnessCosigner.addTo(command) : command;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    WitnessCosigner cosigner = isCheckpoint ? WitnessCosigner.of(parsed, console) : WitnessCosigner.NONE;
    return client -> {
      console.out().print(cosigner.cosign(client, () -> fetchText.apply(client), checkpointText -> checkpointText,
          (_, checkpointText) -> checkpointText));
      return ExitCode.OK;
    };
  }
}
