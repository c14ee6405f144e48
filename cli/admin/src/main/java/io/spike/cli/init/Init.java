package io.spike.cli.init;

import io.spike.cli.command.Console;
import io.spike.cli.init.directory.CaKeys;
import io.spike.cli.init.directory.RecoveryKit;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.directory.SetupWriter;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The {@code spike init} command: writes or updates all files of a cluster, without a network. */
final class Init extends InitVerb {

  static final String RESTORE = "--restore";
  private static final String CA_KEYS = "--ca-keys";
  private static final String NEW_CA = "--new-ca";

  @Override
  public Command command() {
    return SpecFlags.addTo(Command.named("init", "", "Set up a production cluster on one or more machines.",
        "Writes certificates and settings for each host and for you, and prints the next commands. Needs no network.",
        "Run it again to add hosts or change a flag; flags that you omit keep their values." + "\n\nExamples:"
            + "\n  spike init --host a.example.org --backup /mnt/backups"
            + "\n  spike init --host a=rack-1 --host b=rack-2 --host c=rack-3 --backup s3://bucket/spike"
            + "\n  spike init --restore recovery-kit --ca-keys ca-keys --host d.example.org"))
        .with(Flag.value("DIR", "prepare new machines for a restore, from this recovery kit", RESTORE))
        .with(Flag.value("DIR", "with --restore, the CA's keys, so that clients keep their certificates", CA_KEYS))
        .with(Flag.toggle("with --restore, create a new CA because the old one is lost or stolen", NEW_CA))
        .with(directoryFlag());
  }

  @Override
  int execute(ParsedArguments parsed, Console console) throws IOException, CommandException {
    parsed.rejectDependentsWithout(RESTORE, CA_KEYS, NEW_CA);
    parsed.rejectTogether(CA_KEYS, NEW_CA);
    SetupDirectory setup = directory(parsed, console);
    SpecFlags flags = new SpecFlags(parsed, console);
    boolean isNew = !setup.exists();
    if (isNew && !PrivateFiles.list(setup.root()).isEmpty())
      throw CommandException
          .usage("'" + setup.root() + "' is not empty, and has no " + ClusterSpec.FILE + "; use another --dir.");
    SetupWriter.Changes changes;
    try {
      changes = (!isNew ? update(setup, flags) : parsed.has(RESTORE) ? restore(setup, flags) : create(setup, flags))
          .write(/* renew= */ false);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    if (changes.isEmpty()) {
      console.out().println("The files in " + setup.root() + " are up to date.");
      return ExitCode.OK;
    }
    console.out().println((isNew ? "Wrote " : "Updated ") + setup.root()
        + ". It has private keys: copy its files only over a secure channel.");
    if (isNew)
      console.out().print(
          "Trust domain: " + setup.spec().trustDomain() + "\nSealer: " + setup.spec().sealer().describe() + "\n");
    new NextSteps(setup, console).printForSetup(changes);
    return ExitCode.OK;
  }

  private static SetupWriter create(SetupDirectory setup, SpecFlags flags) throws IOException, CommandException {
    ClusterSpec spec = flags.toNewSpec();
    Map<String, byte[]> bucketFiles = flags.bucketFiles(spec.backup(), Map.of());
    setup.save(ClusterState.NEW);
    return new SetupWriter(setup,
        flags.parsed().has(SpecFlags.SPIRE) ? spec : spec.withAuthorities(List.of(setup.caKeys().createNext(spec))),
        bucketFiles);
  }

  private static SetupWriter update(SetupDirectory setup, SpecFlags flags) throws IOException, CommandException {
    ClusterSpec saved = setup.spec();
    ClusterState state = setup.state();
    if (flags.parsed().has(RESTORE)) {
      SetupDirectory kit = kit(flags);
      boolean isSameRestore = state.restoreFrom() != null && kit.spec().equals(RecoveryKit.open(setup.kit()).spec())
          && (saved.usesSpire() || flags.parsed().has(NEW_CA) != hasKeysOf(saved, flags, kit));
      if (!isSameRestore)
        throw CommandException
            .usage("'" + setup.root() + "' is in use; a restore needs a new directory, so use another --dir.");
    }
    ClusterSpec spec = flags.applyTo(saved, state.members());
    Map<String, byte[]> bucketFiles = flags.bucketFiles(spec.backup(), setup.bucketFiles());
    if (state.members() > 0 && !spec.backup().equals(saved.backup()))
      flags.console()
          .notice("your recovery kit will restore outdated backups; replace its copies after 'spike init finish'");
    boolean isSame = spec.equals(saved);
    for (Map.Entry<String, byte[]> file : bucketFiles.entrySet()) {
      isSame &= PrivateFiles.hasContent(setup.root().resolve(file.getKey()), file.getValue());
    }
    return new SetupWriter(setup, isSame ? spec : spec.nextRevision(), bucketFiles);
  }

  private static boolean hasKeysOf(ClusterSpec saved, SpecFlags flags, SetupDirectory kit)
      throws IOException, CommandException {
    return (flags.parsed().has(CA_KEYS) ? givenKeys(flags).all() : kit.spec().authorities()).contains(saved.signer());
  }

  private static SetupWriter restore(SetupDirectory setup, SpecFlags flags) throws IOException, CommandException {
    SetupDirectory kit = kit(flags);
    ClusterSpec old = kit.spec();
    ClusterSpec spec = flags.applyTo(old, 0).withNewGroup();
    ClusterState state = new ClusterState(kit.state().clusterId(), 0, old.backup());
    Map<String, byte[]> bucketFiles = flags.bucketFiles(spec.backup(), kit.bucketFiles());
    if (old.usesSpire() == (flags.parsed().has(CA_KEYS) || flags.parsed().has(NEW_CA)))
      throw CommandException.usage(old.usesSpire()
          ? "this cluster gets its certificates from SPIRE; omit " + CA_KEYS + " and " + NEW_CA + "."
          : "a restore needs the CA's keys with " + CA_KEYS + "; if they are lost, pass " + NEW_CA
              + ", and give all clients new files.");
    if (flags.parsed().has(CA_KEYS))
      spec = spec.withAuthorities(List.of(setup.caKeys().copyNewest(givenKeys(flags), old.authorities())));
    else if (flags.parsed().has(NEW_CA))
      spec = spec.withAuthorities(List.of(setup.caKeys().createNext(old))).withNewSealerKeys();
    if (!spec.authorities().equals(old.authorities()))
      flags.console().notice("the restored cluster trusts only CA " + spec.signer().number()
          + "; clients that lack its files need new ones");
    RecoveryKit.copy(kit, setup);
    setup.save(state);
    return new SetupWriter(setup, spec, bucketFiles);
  }

  private static SetupDirectory kit(SpecFlags flags) throws CommandException {
    return RecoveryKit.open(flags.console().directory().resolve(flags.parsed().value(RESTORE, "")));
  }

  private static CaKeys givenKeys(SpecFlags flags) {
    return new CaKeys(flags.console().directory().resolve(flags.parsed().value(CA_KEYS, "")));
  }
}
