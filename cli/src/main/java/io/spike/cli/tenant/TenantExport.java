package io.spike.cli.tenant;

import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Progress;
import io.spike.cli.Target;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.Tenants;
import java.io.IOException;

/** {@code spike tenant export}. */
public final class TenantExport extends ClusterVerb {

  private static final String FOR = "--for";
  private static final String OUT = "--out";

  /** Changes nothing. */
  public TenantExport() {
    super(false);
  }

  @Override
  protected Command declare() {
    return Command.named("export", "<name>", "Writes a tenant into a file that one other cluster alone can open.",
        "Has all versions of its secrets, its policies, limits and labels, as of now. 'spike tenant import' takes it there.",
        "Audit retention is included. Keys and tokens are not; the command lists what is left out.",
        "Also for the tenant's own pilot. Suspend the tenant before, so that nothing is written behind the file.")
        .with(Flag.value("KEY", "what 'spike tenant import-key' prints at that cluster, or @FILE", FOR))
        .with(Flag.value("FILE", "write it there, readable for its owner alone", "-o", OUT));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    String taker = parsed.textOrFile(FOR, console.directory());
    String out = parsed.value(OUT, "");
    if (taker.isEmpty() || out.isEmpty())
      throw CommandException.usage((taker.isEmpty() ? FOR : OUT) + " is missing.");
    return client -> {
      try (Target file = Target.of(out, console)) {
        Tenants.Exported exported;
        try (Progress progress = Progress.start(console, "exporting")) {
          exported = client.tenants().export(name, taker, progress.counting(file));
        }
        file.finish();
        console.out().println("Tenant " + name + " is in " + out + ": " + exported.secrets() + " secrets with "
            + exported.versions() + " versions.");
        exported.notCarried().forEach(loss -> console.notice("not exported: " + loss.what() + "; " + loss.why()));
      } catch (IOException e) {
        throw CommandException.usage(e.getMessage() + ".");
      }
      return ExitCode.OK;
    };
  }
}
