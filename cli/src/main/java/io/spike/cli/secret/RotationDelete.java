package io.spike.cli.secret;

import io.spike.api.RotationRule;
import io.spike.api.SetRotationRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;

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
      notices(rule).forEach(console::notice);
      return ExitCode.OK;
    };
  }

  /** What removing this rule leaves behind. */
  public static List<String> notices(RotationRule rule) {
    List<String> notices = new ArrayList<>();
    if (!rule.target().isEmpty())
      notices.add("warning: nothing was revoked at target " + rule.target()
          + ", and rotation-debt no longer tracks this secret's credentials once they are replaced or deleted");
    if (!rule.derivedKeys().isEmpty())
      notices.add("its derived keys keep their values, and are no longer updated");
    return notices;
  }
}
