package io.spike.cli.init.cluster;

import io.spike.api.ErrorCause;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.backup.BackupRestore;
import io.spike.cli.command.Console;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Role;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

  void upload(BackupLocation source) throws CommandException {
    if (!hasShards())
      throw CommandException.usage("a restore needs the recovery shards; pass each file with --shard.");
    Path kit = cluster.setup().kit().toAbsolutePath();
    // The bucket's credentials may have been replaced since the kit was saved.
    Path bucketFiles = source.target().equals(cluster.spec().backup().target()) ? cluster.setup().root().toAbsolutePath() : kit;
    List<String> arguments = new ArrayList<>(restoreFlags);
    arguments.addAll(List.of("--shard", "-"));
    Map.of("--from", source.target(), "--log-key", "@" + kit.resolve(SetupDirectory.LOG_KEY)).forEach((flag, value) -> {
      if (restoreFlags.stream().noneMatch(given -> given.startsWith(flag)))
        arguments.addAll(List.of(flag, value));
    });
    Console console = cluster.console();
    Map<String, String> environment = new HashMap<>(console.environment());
    environment.putIfAbsent(BackupLocation.REGION_VARIABLE, source.region());
    BackupLocation.FILES.forEach((variable, file) -> {
      if (Files.exists(bucketFiles.resolve(file)))
        environment.putIfAbsent(variable, bucketFiles.resolve(file).toString());
    });
    byte[] input = formatShards();
    try {
      int exitCode = cluster.run(Role.RESTORE, new BackupRestore(), arguments, new Console(new ByteArrayInputStream(input),
          console.out(), console.err(), environment, console.directory(), /* terminal= */ false, console.connector()));
      if (exitCode != ExitCode.OK || restoreFlags.contains("--dry-run"))
        throw new CommandException(exitCode == ExitCode.OK ? ExitCode.NOT_READY : exitCode, "the restore is not complete; see above.");
    } finally {
      Arrays.fill(input, (byte) 0);
    }
  }

  private byte[] formatShards() {
    List<byte[]> lines = shards.stream().map(shard -> RecoveryText.print((int) shard.id(), shard.shard())).toList();
    ByteBuffer all = ByteBuffer.allocate(lines.stream().mapToInt(line -> line.length + 1).sum());
    for (byte[] line : lines) {
      all.put(line).put((byte) '\n');
      Arrays.fill(line, (byte) 0);
    }
    return all.array();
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
    throw new CommandException(ExitCode.NOT_READY, "the cluster is still sealed; run this again with more of the newest recovery shards.", refusals);
  }

  @Override
  public void close() {
    shards.forEach(RestoreRequest::close);
  }
}
