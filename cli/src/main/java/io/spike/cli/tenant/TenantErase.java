package io.spike.cli.tenant;

import io.spike.api.AuditBundle;
import io.spike.api.TenantDetails;
import io.spike.api.wire.Codecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Progress;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.time.Duration;

/**
 * The {@code spike tenant erase} command: permanently erases a tenant's keys and values. It can wait for the erasure
 * certificate, a proof of the log entry that confirms that every node has purged its files.
 */
public final class TenantErase extends ClusterVerb {

  private static final String CONFIRM = "--confirm";
  private static final String CERTIFICATE = "--certificate";
  private static final int MAX_NAME_LENGTH = 100;
  private static final int PAUSE_MILLIS = 500;

  public TenantErase() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("erase", "<name>", "Permanently erase a tenant's keys and values from every node.",
        "Prompts for the name to confirm. The tenant's log entries remain, and all proofs stay valid. "
            + "Once every",
        "node has purged its files, an erasure certificate is available; check it with 'spike audit verify'.\n"
            + "Run the command again to fetch the certificate later." + "\n\nExample:"
            + "\n  spike tenant erase acme --confirm acme --certificate acme.json --timeout 10m")
        .with(Flag.value("NAME", "repeat the tenant name to skip the prompt", CONFIRM))
        .with(Flag.value("FILE", "wait for the erasure certificate and write it to this file", "-o", CERTIFICATE));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    if (!name.equals(parsed.has(CONFIRM) ? parsed.value(CONFIRM, "") : promptForName(console, name)))
      throw CommandException.usage("The confirmation does not match '" + name + "'; nothing was erased.");
    String file = parsed.value(CERTIFICATE, "");
    Duration timeout = GlobalOptions.of(parsed, console).timeout();
    return client -> {
      TenantDetails tenant;
      try (Progress _ = Progress.start(console, "erasing the tenant")) {
        tenant = client.tenants().erase(name);
      }
      (file.equals("-") ? console.err() : console.out()).println("Tenant " + name + " is erased.");
      if (!file.isEmpty()) {
        console.out().flush();
        try (Progress _ = Progress.start(console, "waiting for every node to erase its files")) {
          tenant = awaitCertificate(client, tenant, timeout);
        }
        writeCertificate(client, tenant, file, console);
      } else if (tenant.certificate() == 0) {
        console.notice("the nodes are now purging the tenant from their files; for an erasure certificate, run this "
            + "again with " + CERTIFICATE + " FILE");
      }
      return ExitCode.OK;
    };
  }

  private static String promptForName(Console console, String name) {
    console.err().print("Erasing tenant " + name + " cannot be undone. Type its name to confirm: ");
    console.err().flush();
    StringBuilder line = new StringBuilder();
    try {
      for (int c = console.in().read(); c >= 0 && c != '\n'
          && line.length() < MAX_NAME_LENGTH; c = console.in().read()) {
        line.append((char) c);
      }
    } catch (IOException _) {
      return "";
    }
    return line.toString().strip();
  }

  /** Polls until {@code certificate()}, the sequence number of the confirming log entry, is no longer 0. */
  private static TenantDetails awaitCertificate(SpikeClient client, TenantDetails erased, Duration timeout)
      throws CommandException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    TenantDetails tenant = erased;
    while (tenant.certificate() == 0) {
      if (System.nanoTime() - deadlineNanos > 0)
        throw new CommandException(ExitCode.UNAVAILABLE,
            "Timed out waiting for all nodes to purge the tenant's data; run this command again later, or "
                + "with a longer --timeout.");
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

  private static void writeCertificate(SpikeClient client, TenantDetails tenant, String file, Console console)
      throws CommandException {
    OutputTarget.writeExport(file, console, Codecs.of(AuditBundle.class).encode(client.prove(tenant.certificate())));
  }
}
