package io.spike.cli.tenant;

import io.spike.cli.GlobalOptions;
import io.spike.cli.Progress;
import java.time.Duration;
import io.spike.api.TenantDetails;
import io.spike.api.wire.AuditCodecs;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Target;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.SpikeClient;
import java.io.IOException;

/** {@code spike tenant erase}. */
public final class TenantErase extends ClusterVerb {

  private static final String CONFIRM = "--confirm";
  private static final String CERTIFICATE = "--certificate";
  private static final int LONGEST_NAME = 100;
  private static final int PAUSE_MILLIS = 500;

  /** Writes. */
  public TenantErase() {
    super(true);
  }

  @Override
  protected Command declare() {
    return Command.named("erase", "<name>", "Ends a tenant for good: its keys and values are removed on every node.",
        "Asks for the name again. Its entries stay in the log, and every proof stays valid. Once no node's files have",
        "anything of it, there is a certificate, which 'spike audit verify' takes. Repeat the command to get it later.")
        .with(Flag.value("NAME", "the name again, instead of the question", CONFIRM))
        .with(Flag.value("FILE", "wait until there is a certificate, and write it there", "-o", CERTIFICATE));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    if (!name.equals(parsed.has(CONFIRM) ? parsed.value(CONFIRM, "") : typed(console, name)))
      throw CommandException.usage("That is not '" + name + "': nothing was erased.");
    String file = parsed.value(CERTIFICATE, "");
    Duration timeout = GlobalOptions.of(parsed, console).timeout();
    return client -> {
      TenantDetails tenant;
      try (Progress _ = Progress.start(console, "erasing the tenant")) {
        tenant = client.tenants().erase(name);
      }
      console.out().println("Tenant " + name + " is erased.");
      if (!file.isEmpty()) {
        console.out().flush();
        try (Progress _ = Progress.start(console, "waiting for every node to erase its files")) {
          tenant = awaited(client, tenant, timeout);
        }
        write(client, tenant, file, console);
      } else if (tenant.certificate() == 0) {
        console.notice("nodes rid their files of it now; for a certificate, repeat this with " + CERTIFICATE + " FILE");
      }
      return ExitCode.OK;
    };
  }

  private static String typed(Console console, String name) {
    console.err().print("Nothing brings tenant " + name + " back. Type its name to erase it: ");
    console.err().flush();
    StringBuilder line = new StringBuilder();
    try {
      for (int c = console.in().read(); c >= 0 && c != '\n' && line.length() < LONGEST_NAME; c = console.in().read()) {
        line.append((char) c);
      }
    } catch (IOException _) {
      return "";
    }
    return line.toString().strip();
  }

  private static TenantDetails awaited(SpikeClient client, TenantDetails erased, Duration timeout)
      throws CommandException {
    long end = System.nanoTime() + timeout.toNanos();
    TenantDetails tenant = erased;
    while (tenant.certificate() == 0) {
      if (System.nanoTime() - end > 0)
        throw new CommandException(ExitCode.UNAVAILABLE, "Files of some node still have something of the tenant: repeat"
            + " this command later, or with a longer --timeout.");
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CommandException(ExitCode.UNAVAILABLE, "Interrupted.");
      }
      tenant = client.tenants().get(erased.name());
    }
    return tenant;
  }

  private static void write(SpikeClient client, TenantDetails tenant, String file, Console console)
      throws CommandException {
    byte[] bundle = AuditCodecs.BUNDLE.encode(client.prove(tenant.certificate()));
    try (Target target = Target.of(file, console)) {
      target.write(bundle);
      target.finish();
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }
}
