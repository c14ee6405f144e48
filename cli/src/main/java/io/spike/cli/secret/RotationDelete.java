package io.spike.cli.secret;

import io.spike.api.RotationRule;
import io.spike.api.SetRotationRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.RotationRules;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike secret rotation delete} command. */
public final class RotationDelete extends ClusterVerb {

  public RotationDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("delete", "<path>", "Remove a secret's rotation rule.", "The secret keeps its values.")
        .with(RotationSet.forceFlag());
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    return client -> {
      RotationRule rule = RotationGet.require(client, path).rule();
      client.rotations().set(new SetRotationRequest(path, null, parsed.has(RotationSet.FORCE)));
      console.out().println("OK");
      RotationRules.removalNotices(rule).forEach(console::notice);
      return ExitCode.OK;
    };
  }
}
