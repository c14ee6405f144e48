package io.spike.cli.init.directory;

import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a restore on new machines needs, except the recovery shards and the CA's key. */
public final class RecoveryKit {

  private RecoveryKit() {}

  /** Returns whether the kit has changed, so that its copies are outdated. */
  public static boolean save(SetupDirectory setup, ClusterSpec spec, String logKey)
      throws IOException, CommandException {
    boolean changed = PrivateFiles.write(setup.kit().resolve(SetupDirectory.LOG_KEY), logKey + "\n");
    List<String> copies = new ArrayList<>(BackupLocation.FILES.values());
    copies.addAll(List.of(ClusterState.FILE, ClusterSpec.FILE));
    for (String name : copies) {
      Path original = setup.root().resolve(name);
      changed |= Files.exists(original)
          ? PrivateFiles.write(setup.kit().resolve(name), Files.readAllBytes(original))
          : Files.deleteIfExists(setup.kit().resolve(name));
    }
    return PrivateFiles.write(setup.kit().resolve("README.txt"), instructions(spec, setup.state())) || changed;
  }

  public static SetupDirectory open(Path directory) throws CommandException {
    for (String name : List.of(ClusterSpec.FILE, ClusterState.FILE, SetupDirectory.LOG_KEY)) {
      if (!Files.exists(directory.resolve(name)))
        throw CommandException.usage("'" + directory + "' is not a complete recovery kit, because it has no " + name
            + "; name a copy of the directory recovery-kit.");
    }
    return new SetupDirectory(directory);
  }

  /** The restore reads the audit key and the old bucket's files from the copy. */
  public static void copy(SetupDirectory kit, SetupDirectory setup) throws IOException {
    for (Path file : PrivateFiles.list(kit.root())) {
      if (Files.isRegularFile(file))
        PrivateFiles.write(setup.kit().resolve(String.valueOf(file.getFileName())), Files.readAllBytes(file));
    }
  }

  private static String instructions(ClusterSpec spec, ClusterState state) {
    return """
        Recovery kit of the SPIKE cluster %s

        A restore also needs the backups in %s, and the recovery shards of the newest root key, or its holders.
        Stop the old machines permanently. Install the package on the new ones, and run:

          spike init --restore recovery-kit%s --host NAME
          sudo spike init install spike-cluster/hosts/NAME
          %sspike init finish --shard FILE

        With holders, run the last command without --shard first, to get their encrypted shards.
        Repeat --host NAME=ZONE for several machines, and --shard for each shard. 'spike init --help' has the other options.
        """
        .formatted(state.clusterId(), spec.backup().target(), spec.usesSpire() ? "" : " --ca-keys ca-keys",
            spec.backup().isDirectory() ? "sudo " : "");
  }
}
