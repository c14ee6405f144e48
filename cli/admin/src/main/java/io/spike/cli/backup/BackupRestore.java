package io.spike.cli.backup;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.store.backup.Backup;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike operator backup restore} command: uploads a backup into an empty cluster, optionally only up to an
 * earlier log position.
 */
public final class BackupRestore extends ClusterVerb {

  static final String TO = "--to";
  private static final String UNSIGNED = "--unsigned";
  static final String REHEARSAL = "--rehearsal";
  static final String SHARD = "--shard";
  static final String TEMP_DIR = "--temp-dir";
  static final String DRY_RUN = "--dry-run";

  private final boolean explainsUnsealing;

  public BackupRestore() {
    this(/* explainsUnsealing= */ true);
  }

  private BackupRestore(boolean explainsUnsealing) {
    super(/* write= */ true);
    this.explainsUnsealing = explainsUnsealing;
  }

  /** For a caller that unseals the cluster itself. */
  public static BackupRestore beforeUnsealing() {
    return new BackupRestore(/* explainsUnsealing= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(TargetFlags.addToRestore(Command
        .named("restore", "[file]", "Restore a backup into an empty cluster. Requires the 'restore' role.",
            "The cluster must be running and not bootstrapped. Its nodes, Keepers and shards may differ from the",
            "original's. Afterwards, submit the backup's recovery shards with 'spike operator shards submit'.\n"
                + "If the restore is interrupted, run it again to resume.\n"
                + "With --to, applies later revocations again, and prompts before it undoes a key change. It exits with 10\n"
                + "if a later change may have revoked access and could not be applied again."
                + "\nWith --from, restores the latest change at a backup target; with a file too, whichever is ahead.\n"
                + "A dry run needs no cluster or identity, and exits with 8 if a shard is outdated or of another cluster.\n"
                + TargetFlags.BUCKET_HELP + "\n\nExamples:"
                + "\n  spike operator backup restore spike.backup"
                + "\n  spike operator backup restore --from s3://bucket/spike --log-key @audit.key"
                + "\n  spike operator backup restore --from s3://bucket/spike --dry-run --shard spike.recovery.1.txt"))
        .with(Flag.value("DIR", "where to keep temporary copies (default: the file's directory, or the current one)",
            TEMP_DIR))
        .with(
            Flag.value("POINT", "restore only up to this log position, RFC 3339 time or age, such as 1.4711 or 2h", TO))
        .with(Flag
            .value("POSITION", "with --to, do not reapply the change at this position, or in a range such as 1.50-1.90",
                RestorePoint.EXCEPT)
            .repeatable())
        .with(Flag
            .value("FILE",
                "a recovery shard file or -, to test it; required with --to, and to pass a root key rotation",
                SHARD)
            .repeatable())
        .with(Flag.toggle(
            "with --from, only verify; with --to, exit with 10 if keys or revocations are undone or need a check",
            DRY_RUN))
        .with(Flag.toggle("accept a state from before 'spike operator rotate all'", CompromisedKeyCheck.ALLOW))
        .with(Flag.toggle("accept an unsigned backup, such as one from 'spike operator raft export'", UNSIGNED))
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
    boolean fromTarget = parsed.has(TargetFlags.FROM);
    Optional<String> name = parsed.arguments(fromTarget ? 0 : 1, 1).stream().findFirst();
    TargetFlags.requireFrom(parsed);
    var _ = TargetFlags.finalPosition(parsed);
    RestorePoint to = RestorePoint.parse(parsed);
    if (to == null && !fromTarget && (parsed.has(SHARD) || parsed.has(DRY_RUN)))
      throw CommandException.usage(SHARD + " and " + DRY_RUN + " require " + TO + " or " + TargetFlags.FROM
          + "; to test a file or its shards, use 'spike operator backup inspect'.");
    if (name.isPresent() && parsed.has(TargetFlags.HISTORY))
      throw CommandException.usage("omit " + TargetFlags.HISTORY + "; the file determines the history.");
    Optional<Backup> backup = name.isEmpty()
        ? Optional.empty()
        : Optional.of(readFile(name.get(), to, parsed, console));
    Optional<Path> file = name.map(each -> console.directory().resolve(each).toAbsolutePath());
    Path tempParent = file.filter(_ -> !parsed.has(TEMP_DIR)).map(Path::getParent)
        .orElseGet(() -> console.directory().resolve(parsed.value(TEMP_DIR, "")).toAbsolutePath());
    Run run = client -> {
      try (RestoreJob job = new RestoreJob(parsed, console, tempParent)) {
        job.explainsUnsealing = explainsUnsealing;
        job.readShards();
        if (fromTarget)
          return new TargetRestore(job).run(client, file, to);
        return to == null
            ? BackupUpload.run(client.orElseThrow(), name.orElseThrow(), job)
            : new EarlierRestore(client, backup.orElseThrow(), to, job).run(file.orElseThrow(), Optional.empty());
      }
    };
    if (parsed.has(DRY_RUN))
      return (OfflineCall) () -> run.execute(Optional.empty());
    return client -> run.execute(Optional.of(client));
  }

  @FunctionalInterface
  private interface Run {
    /** @param client empty in a dry run */
    int execute(Optional<SpikeClient> client) throws CommandException;
  }

  private static Backup readFile(String name, @Nullable RestorePoint to, ParsedArguments parsed, Console console)
      throws CommandException {
    Backup backup = BackupInspector.read(name, console);
    if (!backup.signed() && !parsed.has(UNSIGNED))
      throw CommandException.usage("this backup is not signed; if you trust its source, add " + UNSIGNED + ".");
    if (to == null && !parsed.has(REHEARSAL))
      requireNoRehearsal(backup);
    return backup;
  }

  /** The server would keep the copy a rehearsal, which is not what was requested. */
  static void requireNoRehearsal(Backup backup) throws CommandException {
    if (backup.origin().isRehearsal())
      throw CommandException.usage("this backup was saved from a rehearsal; add " + REHEARSAL
          + ", or omit the rehearsal's changes with " + TO + " " + BackupInspector.positionBeforeRehearsal(backup)
          + ".");
  }

}
