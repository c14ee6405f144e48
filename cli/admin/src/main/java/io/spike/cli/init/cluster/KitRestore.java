package io.spike.cli.init.cluster;

import io.spike.api.ErrorCause;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.backup.BackupRestore;
import io.spike.cli.backup.HolderFiles;
import io.spike.cli.command.Console;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.Companion;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Role;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Restores the backups that a recovery kit names, and unseals them with the user's shards. */
public final class KitRestore implements AutoCloseable {

  private final ClusterAccess cluster;
  private final List<String> restoreFlags;
  private final List<RestoreRequest> shards = new ArrayList<>();

  /** @param restoreFlags more flags for {@code spike operator backup restore} */
  public KitRestore(ClusterAccess cluster, List<String> restoreFlags) {
    this.cluster = cluster;
    this.restoreFlags = restoreFlags;
  }

  /** Reads each file once, so that it can be a pipe. */
  public void readShards(List<String> files) throws CommandException {
    for (String file : files) {
      shards.addAll(ShardReader.readAll(cluster.console(), file));
    }
  }

  boolean hasShards() {
    return !shards.isEmpty();
  }

  private boolean hasFlag(String flag) {
    return restoreFlags.stream().anyMatch(given -> given.equals(flag) || given.startsWith(flag + "="));
  }

  /** Needs no servers. */
  public void checkFlags(BackupLocation source) throws IOException, CommandException {
    if (hasFlag("--rehearsal"))
      throw CommandException.usage(
          "this command makes a production cluster; to test the backups, use 'spike operator backup restore --dry-run'.");
    if (hasFlag("--to") && !hasFlag("--dry-run") && !hasFlag("--yes"))
      throw CommandException.usage("--to undoes changes; add --dry-run to review them, and then --yes instead.");
    if (!source.target().equals(cluster.spec().backup().target()) && !hasFlag("--from"))
      throw CommandException.usage("the kit's backup target is " + source.target() + ", but the new cluster's is "
          + cluster.spec().backup().target() + "; name the one that has the newest backups with '-- --from TARGET'.");
    if (!hasShards())
      throw fetchHolderFiles(source);
  }

  /** Returns the error that asks for the shards. */
  private CommandException fetchHolderFiles(BackupLocation source) throws IOException, CommandException {
    HolderFiles found = HolderFiles.fetch(arguments(source), console(source, new byte[0])).orElse(null);
    if (found == null)
      return CommandException.usage("a restore needs the recovery shards; pass each file with --shard. "
          + "The backup target has no shards of holders.");
    SetupDirectory setup = cluster.setup();
    Console console = cluster.console();
    console.out().println("Send at least " + found.threshold() + " of these encrypted shards to their holders:");
    for (Map.Entry<String, String> message : found.messages().entrySet()) {
      Path file = setup.holders().resolve(message.getKey() + "-shard.asc");
      PrivateFiles.write(file, message.getValue());
      console.out().println("  " + file);
    }
    return new CommandException(ExitCode.NOT_READY, "nothing is restored yet.",
        List.of("Each holder runs 'gpg --decrypt FILE', and gives you the result over a secure channel. Then run:",
            setup.sudoForRestore() + setup.command("finish" + " --shard FILE".repeat(found.threshold()))
                + (restoreFlags.isEmpty() ? "" : " -- FLAGS")));
  }

  private List<String> arguments(BackupLocation source) {
    List<String> arguments = new ArrayList<>(restoreFlags);
    arguments.addAll(List.of("--shard", "-"));
    Path logKey = cluster.setup().kit().toAbsolutePath().resolve(SetupDirectory.LOG_KEY);
    Map.of("--from", source.target(), "--log-key", "@" + logKey).forEach((flag, value) -> {
      if (!hasFlag(flag))
        arguments.addAll(List.of(flag, value));
    });
    return arguments;
  }

  /** A console that has the bucket's settings, and reads {@code input}. */
  private Console console(BackupLocation source, byte[] input) {
    // The bucket's credentials may have been replaced since the kit was saved.
    BackupLocation own = cluster.spec().backup();
    boolean isOwnTarget = source.target().equals(own.target())
        || restoreFlags.stream().anyMatch(given -> given.endsWith(own.target()));
    Path bucketFiles = (isOwnTarget ? cluster.setup().root() : cluster.setup().kit()).toAbsolutePath();
    Console console = cluster.console();
    Map<String, String> environment = new HashMap<>(console.environment());
    environment.putIfAbsent(BackupLocation.REGION_VARIABLE, (isOwnTarget ? own : source).region());
    BackupLocation.FILES.forEach((variable, file) -> {
      if (Files.exists(bucketFiles.resolve(file)))
        environment.putIfAbsent(variable, bucketFiles.resolve(file).toString());
    });
    return new Console(new ByteArrayInputStream(input), console.out(), console.err(), environment, console.directory(),
        /* terminal= */ false, console.connector());
  }

  void upload(BackupLocation source) throws CommandException {
    byte[] input = formatShards();
    try {
      int exitCode = cluster.run(Role.RESTORE, BackupRestore.beforeUnsealing(), arguments(source),
          console(source, input));
      if (exitCode == ExitCode.CHANGES && !hasFlag("--dry-run"))
        throw new CommandException(exitCode, "the restore needs a review; see above, and run this again to unseal.");
      if (exitCode != ExitCode.OK || hasFlag("--dry-run"))
        throw new CommandException(exitCode == ExitCode.OK ? ExitCode.NOT_READY : exitCode,
            "the restore is not complete; see above.");
      cluster.console().notice("if the old hosts had them, start spike-rotator again, and put back "
          + Companion.TARGETS_FILE + " and /etc/spike/notify");
    } finally {
      Arrays.fill(input, (byte) 0);
    }
  }

  private byte[] formatShards() {
    List<byte[]> lines = shards.stream().map(KitRestore::format).toList();
    ByteBuffer all = ByteBuffer.allocate(lines.stream().mapToInt(line -> line.length + 1).sum());
    for (byte[] line : lines) {
      all.put(line).put((byte) '\n');
      Arrays.fill(line, (byte) 0);
    }
    return all.array();
  }

  private static byte[] format(RestoreRequest shard) {
    byte[] value = Objects.requireNonNull(shard.shard());
    return shard.label().isEmpty()
        ? RecoveryText.print((int) shard.id(), value)
        : RecoveryText.printLine((int) shard.id(), value, shard.label());
  }

  /** Shards of an earlier root key can be needed to read the backup, and are refused here. */
  void unseal() throws CommandException {
    List<String> refusals = new ArrayList<>();
    try (SpikeClient client = cluster.open(Role.RESTORE)) {
      for (RestoreRequest shard : shards) {
        try {
          RestoreAnswer response = client.restore(shard);
          if (response.restored() || response.needsKeepers()) {
            cluster.console().out().println("Unsealed the cluster with the recovery shards.");
            return;
          }
        } catch (SpikeException e) {
          if (e.errorCause() == ErrorCause.ALREADY_UNSEALED)
            return;
          refusals.add("shard " + shard.id() + ": " + e.getMessage());
        }
      }
    }
    throw new CommandException(ExitCode.NOT_READY,
        "the cluster is still sealed; run this again with more of the newest recovery shards.", refusals);
  }

  @Override
  public void close() {
    shards.forEach(RestoreRequest::close);
  }
}
