package io.spike.cli.tenant;

import io.spike.api.Reason;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeException;
import io.spike.client.Tenants;
import java.io.IOException;
import java.io.PrintStream;

/**
 * The {@code spike tenant export} command: writes a tenant's secrets and policies to a file that only the destination
 * cluster can decrypt.
 */
public final class TenantExport extends ClusterVerb {

  private static final String FOR = "--for";
  private static final String OUT = "--output";
  private static final String NO_HISTORY = "--no-history";

  public TenantExport() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("export", "<name>", "Export a tenant to a file that only the destination cluster can decrypt.",
        "The file contains all secret versions, transit and cipher keys, policies, limits, labels and audit retention",
        "settings. It has no tokens; the command lists what is left out. Load it with 'spike tenant import'.",
        "The tenant's administrator can also run this. Suspend the tenant first, so that no later writes are missed."
            + "\n\nExample:" + "\n  spike tenant export acme --for @destination.key -o acme.tenant")
        .with(
            Flag.value("KEY", "the destination cluster's key from 'spike tenant get-import-key', or @FILE; required",
                FOR))
        .with(Flag.value("FILE", "output file, which is private if it is new; - prints; required", "-o", OUT))
        .with(Flag.toggle("leave out the audit history, for example if the audit archive is lost", NO_HISTORY));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    String importKey = parsed.textOrFile(FOR, console.directory());
    String out = parsed.value(OUT, "");
    if (importKey.isEmpty() || out.isEmpty())
      throw CommandException.usage((importKey.isEmpty() ? FOR : OUT) + " is required.");
    OutputTarget.requireNoTerminal(out, console);
    PrintStream summary = OutputTarget.isStandardOutput(out) ? console.err() : console.out();
    return client -> {
      try (OutputTarget file = OutputTarget.forExport(out, console)) {
        Tenants.Exported exported;
        try (Progress progress = Progress.start(console, "exporting")) {
          exported = parsed.has(NO_HISTORY)
              ? client.tenants().exportWithoutHistory(name, importKey, progress.counting(file))
              : client.tenants().export(name, importKey, progress.counting(file));
        } catch (SpikeException e) {
          if (e.reason() == Reason.ARCHIVE_UNAVAILABLE && !parsed.has(NO_HISTORY))
            console.notice("to export the tenant without its audit history, add " + NO_HISTORY);
          throw e;
        }
        file.finish();
        summary.println("Exported tenant " + name + " to " + out + ": " + exported.secrets() + " secrets with "
            + exported.versions() + " versions.");
        // notCarried() lists what the file leaves out.
        exported.notCarried()
            .forEach(omission -> console.notice("not exported: " + omission.what() + "; " + omission.why()));
        exported.gaps().forEach(gap -> console.notice("the history is incomplete: " + gap.message()));
        return exported.gaps().isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
      } catch (IOException e) {
        throw CommandException.usage(e.getMessage() + ".");
      }
    };
  }
}
