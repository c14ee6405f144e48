package io.spike.cli.secret;

import io.spike.api.ListRotationsResponse;
import io.spike.api.Rotation;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/** The {@code spike secret rotation resume} command. */
public final class RotationResume extends ClusterVerb {

  public RotationResume() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("resume", "[prefix]", "Resume all rotation rules that have been waiting since a restore.",
        "Stop the original cluster first: rotations that are due, requested or half finished start at once.",
        "Exits with 9 if it may not change a rule, or a sealed or suspended tenant's rules are missing.");
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String prefix = String.join("", parsed.arguments(0, 1));
    return client -> {
      ListRotationsResponse found = client.rotations().list(prefix);
      List<Rotation> waiting = found.rotations().stream().filter(Rotation::waiting).toList();
      boolean isComplete = found.skippedTenants().isEmpty();
      if (!isComplete)
        console.notice("did not resume the rules of these sealed or suspended tenants: "
            + String.join(", ", found.skippedTenants()));
      for (Rotation rotation : waiting)
        isComplete &= resume(client, rotation.path(), console);
      console.notice(waiting.isEmpty()
          ? "found no waiting rule; 'spike secret rotation list' shows the state of each"
          : "a credential that was rotated after the backup does not work until you run 'spike secret rotate'");
      return isComplete ? ExitCode.OK : ExitCode.INCOMPLETE;
    };
  }

  private static boolean resume(SpikeClient client, String path, Console console) {
    try {
      console.out().println("Resumed " + client.rotations().resume(path).path());
      return true;
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.DENIED)
        throw e;
      console.notice("did not resume " + path + ": " + e.getMessage());
      return false;
    }
  }
}
