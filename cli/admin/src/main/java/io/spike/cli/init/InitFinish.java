package io.spike.cli.init;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.cluster.ClusterAccess;
import io.spike.cli.init.cluster.ClusterSetup;
import io.spike.cli.init.cluster.HolderSetup;
import io.spike.cli.init.cluster.KeptFiles;
import io.spike.cli.init.cluster.KitRestore;
import io.spike.cli.init.cluster.Waiter;
import io.spike.cli.init.directory.SavedShards;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.host.SudoUser;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The {@code spike init finish} command. */
final class InitFinish extends InitVerb {

  private static final String SHARD = "--shard";
  private static final String JOIN_ONLY = "--join-only";

  private final Supplier<Verb> status;

  InitFinish(Supplier<Verb> status) {
    this.status = status;
  }

  @Override
  public Command command() {
    return HolderSetup.addTo(Command.named("finish", "[-- restore flags...]",
        "Bootstrap, grow or restore the cluster, and check it.",
        "Waits for the servers, and does what is due. Saves the recovery kit and new recovery shards, sets up your",
        "context, and exits like 'spike status --check', or with 10 if a shard file is malformed or a holder unconfirmed.",
        "You can run it again at any time. It never bootstraps a cluster that had data, or beside backups.",
        "A restore from a directory needs sudo. Without --shard, a restore fetches the holders' encrypted shards.",
        "Flags after -- go to 'spike operator backup restore'." + "\n\nExamples:"
            + "\n  spike init finish"
            + "\n  spike init finish --holder alice=alice.asc --holder bob=bob.asc --holder carol=carol.asc"
            + "\n  sudo spike init finish --shard spike.recovery.1.txt --shard spike.recovery.2.txt")
        .with(Flag.value("FILE", "a recovery shard file or -, to restore or unseal; repeatable", SHARD).repeatable())
        .with(Flag.toggle("only add new hosts' nodes, so that a single host can then restart without an outage",
            JOIN_ONLY)))
        .with(directoryFlag()).with(timeoutFlag());
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, InterruptedException, CommandException {
    SetupDirectory directory = directory(parsed, console);
    if (parsed.arguments().size() > parsed.argumentsAfterDashes())
      throw CommandException.usage(
          "'spike init finish' takes no arguments; name the directory with --dir, and each shard with its own --shard.");
    ClusterSpec spec = directory.spec();
    ClusterState state = directory.state();
    if (!parsed.arguments().isEmpty() && state.restoreFrom() == null)
      throw CommandException.usage("no restore is due; omit the flags after --.");
    parsed.rejectTogether(JOIN_ONLY, HolderSetup.HOLDER);
    parsed.rejectTogether(JOIN_ONLY, HolderSetup.PROOF);
    if (parsed.has(JOIN_ONLY) && state.members() == 0)
      throw CommandException.usage("there is no cluster to join yet; omit " + JOIN_ONLY + ".");
    ClusterAccess cluster = new ClusterAccess(directory, spec, console, new Waiter(console, timeout(parsed)));
    try (KitRestore restore = new KitRestore(cluster, parsed.arguments())) {
      restore.readShards(parsed.values(SHARD));
      HolderSetup holders = HolderSetup.read(cluster, parsed);
      BackupLocation source = state.restoreFrom();
      if (source != null)
        restore.checkFlags(source);
      ClusterSetup setup = new ClusterSetup(cluster, restore);
      setup.awaitServers();
      // Before the other steps, so that 'spike status' works if one fails.
      importContext(directory.clients().resolve(spec.admin()), findSudoUser(parsed, console), console);
      setup.formCluster();
      if (parsed.has(JOIN_ONLY)) {
        console.out().println(
            "All nodes have joined. Install the other hosts' files, and run '" + directory.command("finish") + "'.");
        return ExitCode.OK;
      }
      holders.run();
      setup.secureKeys();
      console.out().println("Your context is '" + spec.contextName(spec.admin()) + "'. 'spike ui' opens the console.");
      if (spec.usesSpire() && spec.revisions().size() > 1)
        console.notice(
            "with SPIRE, this command cannot see whether each host has its current files; install any that you have not");
      int exitCode = setup.printVerdict(status.get());
      new KeptFiles(cluster).print(exitCode == ExitCode.OK, holders.hasProofs(), parsed.has(SHARD));
      boolean awaitsProof = holders.printNextSteps();
      List<String> warnings = findWarnings(directory, spec, new SavedShards(directory, console));
      warnings.forEach(console::notice);
      return exitCode == ExitCode.OK && (awaitsProof || !warnings.isEmpty()) ? ExitCode.CHANGES : exitCode;
    }
  }

  private static void importContext(Path client, Optional<SudoUser> user, Console console)
      throws IOException, InterruptedException, CommandException {
    if (user.isPresent())
      user.get().importContext(client).lines().forEach(console.out()::println);
    else
      ActiveContext.warnIfUnused(ContextDirectory.importFrom(client, "", /* isVerified= */ true, console), console);
  }

  private static List<String> findWarnings(SetupDirectory directory, ClusterSpec spec, SavedShards saved)
      throws IOException {
    List<String> warnings = new ArrayList<>(saved.findProblems());
    if (spec.authorities().size() > 1)
      warnings.add("the old CA is still trusted; continue with '"
          + directory.command("replace-ca " + InitReplaceCa.nextStep(spec)) + "'");
    return warnings;
  }
}
