package io.spike.cli.operator;

import io.spike.api.StartMoveRequest;
import io.spike.api.StartMoveResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.ResultCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import java.time.Duration;

/** The {@code spike operator move start} command. */
final class OperatorMoveStart extends ClusterVerb {

  private static final String FORCE = "--force";
  /** The node lists the target twice. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

  OperatorMoveStart() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Confirmation.addTo(Command
        .named("start", "", "Stop writes for a move to a new cluster. Prompts for confirmation.",
            "This freezes the cluster, waits until continuous backup has shipped every change, and prints the final",
            "position for 'spike operator backup restore'. Reads keep working. Each run prints a new position.",
            "The default --timeout is one minute.",
            "\nExample:\n  spike operator move start --yes")
        .with(Flag.toggle("freeze even while a credential is being rotated", FORCE))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) {
    return parsed.has(GlobalOptions.TIMEOUT) ? common : common.withDeadline(DEFAULT_TIMEOUT);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      if (!Confirmation.confirm(parsed, console.withOutputOnStderr(),
          "Stop all writes to this cluster, including revocations?"))
        return ExitCode.OK;
      StartMoveResponse move = client.call(OperatorEndpoints.START_MOVE, new StartMoveRequest(parsed.has(FORCE)));
      ResultCode.FROZEN.record(console, String.valueOf(move.finalPosition()));
      move.warnings().forEach(console::notice);
      new Renderer(console.out(), format).print(RawJson.of(Codecs.of(StartMoveResponse.class).encode(move)), () -> {
        console.out().println(
            "The cluster is frozen, and has uploaded its changes. Keep it running until the restore has verified them.");
        console.out().println("Final position: " + move.finalPosition());
        console.out().println("Next, run this against the new, empty cluster:");
        console.out().println("  spike operator backup restore --from " + ShellWord.of(move.target()) + " --final "
            + move.finalPosition());
      });
      return ExitCode.OK;
    };
  }
}
