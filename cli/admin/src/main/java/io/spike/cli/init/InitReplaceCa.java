package io.spike.cli.init;

import io.spike.cli.command.Console;
import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.cluster.ClusterAccess;
import io.spike.cli.init.cluster.ServerProbe;
import io.spike.cli.init.cluster.Waiter;
import io.spike.cli.init.directory.CaKeys;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.directory.SetupWriter;
import io.spike.cli.init.spec.Authority;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The {@code spike init replace-ca} command. A step begins only once the servers show that they have the previous one. */
final class InitReplaceCa extends InitVerb {

  @Override
  public Command command() {
    return Command.named("replace-ca", "start|switch|retire|now",
        "Replace the CA, and with it all certificates and their keys.",
        "Without downtime, this takes three steps. Install the hosts' files after each.",
        "\n  start   Create a new CA, and trust both." + "\n  switch  Issue all certificates from the new CA."
            + "\n  retire  Stop trusting the old CA.",
        "\n'now' does all at once, for a key that is lost or stolen. It also replaces the sealer keys of the hosts.",
        "Requests then fail until hosts and clients have their new files." + "\n\nExample:"
            + "\n  spike init replace-ca start")
        .with(directoryFlag()).with(timeoutFlag());
  }

  static String nextStep(ClusterSpec spec) {
    if (spec.authorities().size() == 1)
      return "start";
    return spec.signer().number() < spec.authorities().getLast().number() ? "switch" : "retire";
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, InterruptedException, CommandException {
    String step = parsed.arguments(1, 1).getFirst();
    String following = switch (step) {
      case "start" -> "switch";
      case "switch" -> "retire";
      case "retire", "now" -> "start";
      default -> throw CommandException.usage("the step must be start, switch, retire or now, not '" + step + "'.");
    };
    SetupDirectory setup = directory(parsed, console);
    ClusterSpec spec = specWithCa(setup);
    boolean isRepeated = nextStep(spec).equals(following) && !(step.equals("retire") && spec.signer().number() == 1);
    if (step.equals("now") || step.equals(nextStep(spec)))
      spec = spec
          .withAuthorities(advance(step, new ClusterAccess(setup, spec, console, new Waiter(console, timeout(parsed)))))
          .nextRevision();
    else if (isRepeated)
      console.out().println("This step was already done.");
    else
      throw new CommandException(ExitCode.CONFLICT,
          "the next step is '" + setup.command("replace-ca " + nextStep(spec)) + "'.");
    if (step.equals("now"))
      spec = spec.withNewSealerKeys();
    SetupWriter.Changes changes = new SetupWriter(setup, spec, setup.bucketFiles()).write(/* renew= */ false);
    printNextSteps(step, setup, spec, changes, console);
    new NextSteps(setup, console).printInstall(spec.hosts(),
        following.equals("start") ? "finish" : "replace-ca " + following);
    return ExitCode.OK;
  }

  private static List<Authority> advance(String step, ClusterAccess cluster)
      throws IOException, InterruptedException, CommandException {
    ClusterSpec spec = cluster.spec();
    CaKeys keys = cluster.setup().caKeys();
    if (step.equals("now"))
      return List.of(keys.createNext(spec));
    keys.requireKeyOf(spec.signer());
    if (step.equals("start"))
      return List.of(spec.signer(), keys.createNext(spec));
    // An interrupted step can have left earlier certificates in the directory, which the servers would match.
    new SetupWriter(cluster.setup(), spec, cluster.setup().bucketFiles()).write(/* renew= */ false);
    ServerProbe probe = new ServerProbe(cluster);
    probe.awaitRunning();
    probe.requireCurrentFiles();
    if (step.equals("retire"))
      return List.of(spec.signer());
    probe.awaitTrust(spec.authorities().getLast(), /* isExpected= */ true);
    return spec.authorities().reversed();
  }

  private static void printNextSteps(String step, SetupDirectory setup, ClusterSpec spec, SetupWriter.Changes changes,
      Console console) {
    Path bundle = setup.root().resolve(ContextDirectory.BUNDLE);
    console.out().println(switch (step) {
      case "start" -> "The hosts' files now trust the old and the new CA.";
      case "switch" ->
        "All certificates are now from the new CA. Update the clients BEFORE the hosts, or they cannot connect.";
      default -> "The files now trust only the new CA. Servers and clients accept the old one until they have them.";
    });
    if (step.equals("start"))
      return;
    if (step.equals("now"))
      console.out().println(spec.sealer().isKeyService()
          ? "If a host was stolen, also revoke its access to the sealer's key service."
          : "Each host replaces its sealer key when you install its files.");
    console.out().println("Applications that log in with a token need the new " + bundle + ".");
    new NextSteps(setup, console).printClients(changes.clients());
  }
}
