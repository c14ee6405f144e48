package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What one run of {@code backup restore} or {@code inspect} works with. Closing it wipes the shards and deletes the temporary files, which
 * hold only ciphertext.
 */
final class RestoreJob implements AutoCloseable {

  final ParsedArguments parsed;
  final Console console;
  final List<RestoreRequest> shards = new ArrayList<>();
  /** Says what is lost, if the uploaded file ends with repeated changes, so that its time does not. */
  Optional<String> undoneNotice = Optional.empty();
  /** Whether the target has later entries that could not be read. */
  boolean isIncomplete;
  /** False if the caller unseals the cluster. */
  boolean explainsUnsealing = true;
  private final Path tempDirectory;
  private final Thread cleanup = new Thread(this::deleteFiles);

  /** @param parent where there is room for temporary files */
  RestoreJob(ParsedArguments parsed, Console console, Path parent) {
    this.parsed = parsed;
    this.console = console;
    this.tempDirectory = parent.resolve(".spike-restore-" + UUID.randomUUID());
    Runtime.getRuntime().addShutdownHook(cleanup);
  }

  void readShards() throws CommandException {
    for (String file : parsed.values(BackupRestore.SHARD)) {
      if (!shards.addAll(ShardReader.readAll(console, file)))
        throw CommandException.usage(BackupRestore.SHARD + ": the input has no recovery shard; check the file.");
    }
    List<HolderShardLabel> labels = shards.stream().flatMap(shard -> HolderShardLabel.parse(shard.label()).stream())
        .toList();
    if (labels.stream().map(HolderShardLabel::shareSet).distinct().count() > labels.stream()
        .map(HolderShardLabel::rootEpoch).distinct().count())
      console.notice("warning: shards of different share sets cannot be combined; fetch them again with "
          + "'spike operator holders shard'");
  }

  /** A path that does not exist yet. */
  Path tempPath(String name) throws CommandException {
    try {
      return Files.createDirectories(tempDirectory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))).resolve(name);
    } catch (IOException _) {
      throw CommandException
          .usage("cannot create " + tempDirectory + "; name a writable directory with " + BackupRestore.TEMP_DIR + ".");
    }
  }

  private void deleteFiles() {
    try {
      FileTrees.delete(tempDirectory);
    } catch (IOException e) {
      console
          .notice("warning: cannot delete " + tempDirectory + ", which holds a copy of the backup: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    shards.forEach(RestoreRequest::close);
    deleteFiles();
    Runtime.getRuntime().removeShutdownHook(cleanup);
  }
}
