package io.spike.cli.audit;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Parsed;
import io.spike.client.SpikeClient;
import java.util.function.Function;

/**
 * The commands {@code spike audit checkpoint} and {@code spike audit key}: print the log's signed size and Merkle root,
 * or its public key, exactly as the node returns it.
 */
public final class AuditText extends ClusterVerb {

  private final String name;
  private final String summary;
  private final Function<SpikeClient, String> text;
  /** Whether this is a checkpoint that can be cosigned. */
  private final boolean signed;

  private AuditText(String name, String summary, boolean signed, Function<SpikeClient, String> text) {
    super(/* write= */ false);
    this.signed = signed;
    this.name = name;
    this.summary = summary;
    this.text = text;
  }

  public static AuditText checkpoint() {
    return new AuditText("checkpoint",
        "Print the latest checkpoint: the log's signed size and root hash (C2SP tlog-checkpoint).", true,
        SpikeClient::checkpoint);
  }

  public static AuditText key() {
    return new AuditText("key", "Print the log's public key, which 'spike audit verify' needs.", false,
        client -> client.logKey() + "\n");
  }

  @Override
  protected Command declare() {
    Command command = Command.named(name, "", summary);
    return signed ? Cosigning.addTo(command) : command;
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    Cosigning witness = signed ? Cosigning.of(parsed, console) : Cosigning.NONE;
    return client -> {
      console.out().print(witness.cosign(client, () -> text.apply(client), head -> head, (_, head) -> head));
      return ExitCode.OK;
    };
  }
}
