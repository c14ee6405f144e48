package io.spike.cli.audit;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/**
 * The {@code spike audit recording} command: shows or sets how a tenant's reads are written to the audit log. The mode
 * {@code folded} merges bursts of identical reads into one record with a count.
 */
public final class AuditRecording extends ClusterVerb {

  private static final List<String> MODES = List.of("folded", "full", "strict");

  public AuditRecording() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("recording", "<tenant> [folded|full|strict]",
        "Show or set how a tenant's reads and other accesses are audited.",
        "  folded  one record per access; beyond ten identical ones per second, one record with a "
            + "count (default)",
        "  full    one record per access"
            + "\n  strict  one record per access, committed to the log before the response is sent");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(1, 2);
    String mode = arguments.size() == 1 ? "" : arguments.getLast();
    if (!mode.isEmpty() && !MODES.contains(mode))
      throw CommandException
          .usage("invalid recording mode '" + mode + "'; use one of " + String.join(", ", MODES) + ".");
    return client -> {
      console.out().print(client.audit().recording(arguments.getFirst(), mode) + "\n");
      return ExitCode.OK;
    };
  }
}
