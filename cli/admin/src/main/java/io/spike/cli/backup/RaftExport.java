package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.ResultCode;
import io.spike.cli.command.Verb;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.nexus.backup.SurvivorBackup;
import io.spike.store.backup.Backup;
import io.spike.store.backup.SurvivingLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The {@code spike operator raft export} command: after a loss of quorum, turns a stopped node's data directory into a
 * backup file. Works offline.
 */
public final class RaftExport implements Verb {

  private static final String DATA_DIR = "--data-dir";

  @Override
  public Command command() {
    return Command.named("export", "<file>",
        "Write a surviving node's data to a backup after a loss of quorum.",
        "Stop each surviving node and run this on its machine. It reports where the node's log ends and what",
        "may be missing, and does not modify the node's data. Then restore the file into a new cluster with\n"
            + "'spike operator backup restore --unsigned'." + "\n\nExample:"
            + "\n  spike operator raft export nexus-1.backup --data-dir /var/lib/spike/nexus")
        .with(Flag.value("DIR", "the node's data directory (env: SPIKE_NEXUS_DATA_DIR)", DATA_DIR));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    if (OutputTarget.isStandardOutput(name))
      throw CommandException.usage("a backup cannot be saved to standard output; name a file.");
    String dataDirectory = parsed.value(DATA_DIR, console.variable("SPIKE_NEXUS_DATA_DIR"));
    if (dataDirectory.isEmpty())
      throw CommandException.usage("specify the node's data directory with " + DATA_DIR + ".");
    SurvivingLog log;
    try (OutputTarget file = OutputTarget.forExport(name, console)) {
      log = write(console.directory().resolve(dataDirectory), file);
      file.finish();
    } catch (IOException e) {
      if (SurvivorBackup.isDueToEmptyNode(e))
        ResultCode.NO_DATA.record(console);
      throw new CommandException(ExitCode.USAGE, e.getMessage() + ".");
    }
    Backup backup = BackupInspector.read(name, console);
    if (backup.origin().isRehearsal())
      ResultCode.REHEARSAL.record(console);
    ResultCode.EXPORTED.record(console, HexFormat.of().formatHex(backup.cluster().clusterId()), log.term(), log.index(),
        backup.position(), Instant.ofEpochSecond(0, backup.time()));
    BackupInspector.print(backup, console);
    if (backup.cluster().rotation() != null)
      console
          .notice("warning: a root key rotation is open, so this file reveals the new root key to whoever has the old "
              + "one; do not store it with your backups, and delete it after the restore");
    console.out().print(
        """

            The node's Raft log ends at term %d, index %d. If several nodes survived, use the backup with the highest term, then the
            highest index: it contains everything in the others.
            %d entries came from the Raft log rather than the node's store. They are kept even if a quorum never had them.
            Possibly lost: writes that other nodes acknowledged after %s. Requests for positions after %s will fail with position_lost.

            Next steps: move the data directories of all nodes aside, and never reuse those of the lost nodes. Start the surviving or new
            nodes with empty data directories and a new SPIKE_NEXUS_CLUSTER. Then, with an identity that has the 'restore' role,
            run 'spike operator backup restore --unsigned %s' and submit the recovery shards.
            """
            .formatted(log.term(), log.index(), log.unappliedEntries(), Instant.ofEpochSecond(0, backup.time()),
                backup.position(),
                name));
    return ExitCode.OK;
  }

  private static SurvivingLog write(Path dataDirectory, OutputStream file) throws IOException, CommandException {
    try {
      return SurvivorBackup.write(dataDirectory, file);
    } catch (RuntimeException | LinkageError e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "the node's files cannot be read: " + e + ".");
    }
  }
}
