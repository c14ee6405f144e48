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
 * {@code folded} merges repeated reads into one record with a count.
 */
public final class AuditRecording extends ClusterVerb {

  private static final List<String> MODES = List.of("folded", "full", "strict");

  public AuditRecording() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("recording", "[tenant] [folded|full|strict]",
        "Show or set how a tenant's reads and other accesses are audited.",
        "Without a tenant, applies to plain folders and all else that belongs to no tenant.",
        "  folded  one record for a first read, and one with a count for up to ten minutes of repeats (default)",
        "  full    one record per access"
            + "\n  strict  one record per access, committed to the log before the response is sent");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 2);
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    boolean isOnlyMode = arguments.size() == 1 && MODES.contains(first);
    String mode = arguments.size() == 2 || isOnlyMode ? arguments.getLast() : "";
    if (!mode.isEmpty() && !MODES.contains(mode))
      throw CommandException
          .usage("invalid recording mode '" + mode + "'; use one of " + String.join(", ", MODES) + ".");
    return client -> {
      // Showing the mode of a tenant with such a name must not change that of the system tenant.
      if (isOnlyMode && client.tenants().list().stream().anyMatch(tenant -> tenant.name().equals(first))) {
        console.out().print(client.audit().recording(first, "") + "\n");
        console.notice(
            "this is the mode of tenant " + first + "; for plain folders, run: spike audit recording '' " + mode);
        return ExitCode.OK;
      }
      console.out().print(client.audit().recording(isOnlyMode ? "" : first, mode) + "\n");
      return ExitCode.OK;
    };
  }
}
