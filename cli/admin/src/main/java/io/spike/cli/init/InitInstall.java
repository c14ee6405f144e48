package io.spike.cli.init;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.host.ComposeMachine;
import io.spike.cli.init.host.HostFiles;
import io.spike.cli.init.host.HostInstaller;
import io.spike.cli.init.host.Machine;
import io.spike.cli.init.host.SudoUser;
import io.spike.cli.init.host.SystemdMachine;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The {@code spike init install} command. */
final class InitInstall extends InitVerb {

  private static final String BEHIND_NAT = "--behind-nat";
  private static final String ALLOW_OUTDATED = "--allow-outdated";
  private static final String COMPOSE = "--compose";

  @Override
  public Command command() {
    return Command.named("install", "<directory>",
        "Install a host's files on this machine, and start its servers. Requires root.",
        "Checks the host name and the ports, and creates the sealer's key if the host has none that works. Restarts a",
        "server only if its settings or that key have changed, and waits until it is ready again." + "\n\nExample:"
            + "\n  sudo spike init install spike-cluster/hosts/a.example.org")
        .with(Flag.toggle("accept a host name whose address is forwarded to this machine", BEHIND_NAT))
        .with(Flag.toggle("prepare Docker volumes instead of systemd services; the host's compose.yaml passes this",
            COMPOSE))
        .with(Flag.toggle("accept files from an outdated copy of the administrator's directory", ALLOW_OUTDATED))
        .with(timeoutFlag());
  }

  @Override
  Optional<SudoUser> findSudoUser(ParsedArguments parsed, Console console) {
    return Optional.empty();
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, InterruptedException, CommandException {
    Path directory = console.directory().resolve(parsed.arguments(1, 1).getFirst());
    HostFiles files = HostFiles.read(directory);
    if (Platform.CURRENT.userId() != 0)
      throw new CommandException(ExitCode.DENIED, "this command changes system files; run it with sudo.");
    Machine machine = parsed.has(COMPOSE) ? new ComposeMachine() : new SystemdMachine(console, timeout(parsed));
    new HostInstaller(files, machine, console).install(parsed.has(BEHIND_NAT), parsed.has(ALLOW_OUTDATED));
    if (!parsed.has(COMPOSE) && !files.spec().usesSpire() && !new SetupDirectory(directory.resolve("../..")).exists())
      console.out().println("Delete " + directory + " now: it has this host's private keys.");
    return ExitCode.OK;
  }
}
