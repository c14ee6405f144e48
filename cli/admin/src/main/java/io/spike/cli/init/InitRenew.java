package io.spike.cli.init;

import io.spike.cli.command.Console;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.directory.SetupWriter;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Server;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.time.Instant;

/** The {@code spike init renew} command. */
final class InitRenew extends InitVerb {

  @Override
  public Command command() {
    return Command.named("renew", "", "Renew the certificates of all hosts and clients.",
        "Keeps their keys. Servers load the new certificates without a restart. Clients whose certificates have expired",
        "are left out, except the administrator, and so are people whose certificates were issued with --ttl.",
        "Use 'spike init certificate' for them.").with(directoryFlag());
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, CommandException {
    SetupDirectory setup = directory(parsed, console);
    ClusterSpec spec = specWithCa(setup).nextRevision();
    SetupWriter.Changes changes = new SetupWriter(setup, spec, setup.bucketFiles()).write(/* renew= */ true);
    console.out().println("The hosts' new certificates are valid until "
        + setup.certificate(spec.hosts().getFirst(), Server.NEXUS).read().orElseThrow().getNotAfter().toInstant()
        + ".");
    if (spec.signer().certificate().getNotAfter().toInstant()
        .isBefore(Instant.now().plus(SetupWriter.CERTIFICATE_LIFETIME)))
      console.notice("the CA expires then; replace it with '" + setup.command("replace-ca start") + "'");
    NextSteps next = new NextSteps(setup, console);
    next.printSkipped(changes.clients());
    next.printForSetup(changes);
    return ExitCode.OK;
  }
}
