package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.api.RestoreRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.store.backup.Backup;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  private static final String SHARD = "--shard";
  private static final String DRY_RUN = "--dry-run";

  public BackupRestore() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command
        .named("restore", "<file>", "Restore a backup into an empty cluster. Requires the 'restore' role.",
            "The cluster must be running and not bootstrapped. Its nodes, Keepers and shards may differ from the",
            "original's. Afterwards, submit the backup's recovery shards with 'spike operator restore'.\n"
                + "If the restore is interrupted, run it again to resume.\n"
                + "With --to, first lists the transit and cipher keys that it changes, and prompts on a terminal."
                + "\n\nExample:"
                + "\n  spike operator backup restore spike.backup")
        .with(Flag.value("POSITION", "restore only up to this log position, such as 1.4711", TO))
        .with(Flag
            .value("FILE", "with --to, a recovery shard file or -, used locally to name the keys and versions", SHARD)
            .repeatable())
        .with(Flag.toggle("with --to, only list the keys; exit with 10 if there are any", DRY_RUN))
        .with(Flag.toggle("accept an unsigned backup, such as one from 'spike operator raft recover'", UNSIGNED))
        .with(
            Flag.toggle("make a copy that never changes a rotation target, backup target, archive or Kubernetes Secret",
                REHEARSAL)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    Position to = position(parsed.value(TO, ""));
    if (to == null && (parsed.has(SHARD) || parsed.has(DRY_RUN)))
      throw CommandException
          .usage(SHARD + " and " + DRY_RUN + " require " + TO + "; a full restore keeps all of the backup's keys.");
    Backup backup = BackupInspector.read(name, console);
    if (!backup.signed() && !parsed.has(UNSIGNED)) {
      throw CommandException
          .usage("this backup is not signed; if you trust its source, add " + UNSIGNED + ".");
    }
    boolean rehearses = parsed.has(REHEARSAL);
    if (!rehearses)
      requireNoRehearsal(backup, to);
    return client -> to == null
        ? restore(client, name, backup, backup.position().toString(), rehearses, console)
        : restoreTruncated(client, name, backup, to, parsed, console);
  }

  private static int restore(SpikeClient client, String name, Backup backup, String position, boolean rehearses,
      Console console) throws CommandException {
    Consumer<byte[]> upload = rehearses ? client.backups()::rehearse : client.backups()::restore;
    Backup restored;
    try {
      restored = BackupInspector.read(name, console, "restoring", (_, chunk) -> upload.accept(chunk));
    } catch (SpikeException e) {
      // This is how an empty node of 0.2.0 responds to a route that it does not know.
      if (rehearses && String.valueOf(e.getMessage()).contains("the cluster is not initialized"))
        throw CommandException.usage(
            "nothing was restored: this cluster does not support " + REHEARSAL + "; upgrade all its nodes first.");
      throw e;
    }
    console.out()
        .print("The cluster is restored to position " + position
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

  /**
   * Uploads a copy of the backup that ends at {@code to}. The copy is built next to the backup, where there is room.
   */
  private static int restoreTruncated(SpikeClient client, String name, Backup backup, Position to,
      ParsedArguments parsed, Console console)
      throws CommandException {
    if (!backup.cluster().containsPosition(to.epoch(), to.sequence())) {
      throw CommandException
          .usage(TO + ": position " + to + " is not in this backup, which ends at " + backup.position() + ".");
    }
    Path file = console.directory().resolve(name).toAbsolutePath();
    Path tempDirectory = file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID());
    List<RestoreRequest> shards = new ArrayList<>();
    try {
      for (String shardFile : parsed.values(SHARD)) {
        shards.addAll(ShardReader.readAll(console, shardFile));
      }
      Files.createDirectory(tempDirectory);
      Path truncatedFile = tempDirectory.resolve("earlier");
      List<String> keyChanges;
      try (Progress _ = Progress.start(console, "replaying the backup up to " + to)) {
        keyChanges = TruncatedBackup.write(file, to.sequence(), tempDirectory, truncatedFile, shards, console);
      }
      console.notice(
          "token renewals, and secret IDs with limited uses or a TTL of at most a day, may not survive a restore " +
              "to an earlier position; log in or create them again");
      if (!keyChanges.isEmpty())
        warnOfKeyChanges(keyChanges, to, !shards.isEmpty(), console);
      if (parsed.has(DRY_RUN)) {
        if (keyChanges.isEmpty())
          console.notice("a restore to " + to + " keeps all of the backup's transit and cipher keys");
        return keyChanges.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
      }
      if (!keyChanges.isEmpty() && console.isInteractive() && !Confirmation.confirm(parsed, console, "Continue?"))
        return ExitCode.OK;
      return restore(client, truncatedFile.toString(), backup, to.toString(), parsed.has(REHEARSAL), console);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TO + ": " + e.getMessage() + ".");
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE,
          "cannot replay the backup to an earlier position: " + e.getMessage() + ".");
    } finally {
      shards.forEach(RestoreRequest::close);
      delete(tempDirectory);
    }
  }

  private static void warnOfKeyChanges(List<String> changes, Position to, boolean hasShards, Console console) {
    console.notice("a restore to " + to + " changes these keys:");
    changes.forEach(change -> console.err().println("  " + change));
    if (!hasShards)
      console.notice("for names and versions, pass the recovery shards with " + SHARD);
    console.notice(
        "only a full restore of this backup can decrypt what a lost version encrypted, so keep the file. To keep "
            + "all keys, restore without " + TO + " and roll secrets back with 'spike tenant restore'");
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
