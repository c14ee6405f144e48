package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeException;
import io.spike.store.backup.Backup;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike operator backup restore} command: uploads a backup into an empty cluster, optionally only up to an
 * earlier log position.
 */
public final class BackupRestore extends ClusterVerb {

  private static final String TO = "--to";
  private static final String UNSIGNED = "--unsigned";
  private static final String REHEARSAL = "--rehearsal";

  public BackupRestore() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("restore", "<file>", "Restore a backup into an empty cluster. Requires the 'restore' role.",
        "The cluster must be running and not bootstrapped. Its nodes, Keepers and shards may differ from the",
        "original's. Afterwards, submit the backup's recovery shards with 'spike operator restore'.\n"
            + "If the restore is interrupted, run it again to resume." + "\n\nExample:"
            + "\n  spike operator backup restore spike.backup")
        .with(Flag.value("POSITION", "restore only up to this log position, such as 1.4711", TO))
        .with(Flag.toggle("accept an unsigned backup, such as one from 'spike operator raft recover'", UNSIGNED))
        .with(
            Flag.toggle("make a copy that never changes a rotation target, backup target, archive or Kubernetes Secret",
                REHEARSAL));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    Position to = position(parsed.value(TO, ""));
    Backup backup = BackupInspector.read(name, console);
    if (!backup.signed() && !parsed.has(UNSIGNED)) {
      throw CommandException
          .usage("this backup is not signed; if you trust its source, add " + UNSIGNED + ".");
    }
    boolean rehearses = parsed.has(REHEARSAL);
    if (!rehearses)
      requireNoRehearsal(backup, to);
    return client -> {
      Consumer<byte[]> upload = rehearses ? client.backups()::rehearse : client.backups()::restore;
      Backup restored;
      try {
        restored = to == null ? send(upload, name, console) : sendTruncated(upload, name, backup, to, console);
      } catch (SpikeException e) {
        // This is how an empty node of 0.2.0 responds to a route that it does not know.
        if (rehearses && String.valueOf(e.getMessage()).contains("the cluster is not initialized"))
          throw CommandException.usage(
              "nothing was restored: this cluster does not support " + REHEARSAL + "; upgrade all its nodes first.");
        throw e;
      }
      console.out()
          .print("The cluster is restored to position " + (to == null ? backup.position().toString() : to.toString())
              + ". Recovery shards needed to unseal it: " + BackupInspector.describeRequiredShards(backup.cluster())
              + ".\nRun 'spike operator restore' once for each shard.\n");
      if (rehearses) {
        console.notice("this cluster is permanently a rehearsal. It has the original's secrets and keys, without the "
            + "revocations after " + BackupInspector.time(restored)
            + ", so keep clients away and delete it afterwards");
        return ExitCode.OK;
      }
      console.notice("everything after " + BackupInspector.time(restored) + " is undone, including revocations. After "
          + "unsealing, repeat later deletions of policies and issuers, login blocks, token and secret ID revocations, tenant suspensions and "
          + "erasures, and secret rotations; an audit export of the old cluster lists them. Keep the old cluster stopped");
      console.notice("check 'spike secret rotation list': a waiting rule runs only after 'spike secret rotate' or "
          + "'spike secret rotation resume'");
      return ExitCode.OK;
    };
  }

  /** The server would keep the copy a rehearsal, which is not what was requested. */
  private static void requireNoRehearsal(Backup backup, @Nullable Position to) throws CommandException {
    long start = backup.origin().rehearsalSequence();
    if (backup.origin().isRehearsal() && (to == null || to.sequence() >= start))
      throw CommandException.usage("this backup was saved from a rehearsal; add " + REHEARSAL
          + ", or omit the rehearsal's changes with " + TO + " " + BackupInspector.positionBeforeRehearsal(backup)
          + ".");
  }

  private static @Nullable Position position(String text) throws CommandException {
    try {
      return text.isEmpty() ? null : Position.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TO + ": " + e.getMessage() + ".");
    }
  }

  private static Backup send(Consumer<byte[]> upload, String name, Console console) throws CommandException {
    return BackupInspector.read(name, console, "restoring", (_, chunk) -> upload.accept(chunk));
  }

  /**
   * Uploads a copy of the backup that ends at {@code to}. The copy is built next to the backup, where there is room.
   */
  private static Backup sendTruncated(Consumer<byte[]> upload, String name, Backup backup, Position to, Console console)
      throws CommandException {
    if (!backup.cluster().containsPosition(to.epoch(), to.sequence())) {
      throw CommandException
          .usage(TO + ": position " + to + " is not in this backup, which ends at " + backup.position() + ".");
    }
    Path file = console.directory().resolve(name).toAbsolutePath();
    Path tempDirectory = file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID());
    try {
      Files.createDirectory(tempDirectory);
      Path truncatedFile = tempDirectory.resolve("earlier");
      try (Progress _ = Progress.start(console, "replaying the backup up to " + to)) {
        TruncatedBackup.write(file, to.sequence(), tempDirectory, truncatedFile);
      }
      return send(upload, truncatedFile.toString(), console);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TO + ": " + e.getMessage() + ".");
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE,
          "cannot replay the backup to an earlier position: " + e.getMessage() + ".");
    } finally {
      delete(tempDirectory);
    }
  }

  private static void delete(Path tempDirectory) throws CommandException {
    try {
      FileTrees.delete(tempDirectory);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE,
          "the directory " + tempDirectory + " could not be deleted: " + e.getMessage() + ".");
    }
  }
}
