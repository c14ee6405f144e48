package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.store.backup.Backup;

/** The {@code spike operator backup inspect} command: verifies a backup file offline and prints its summary. */
public final class BackupInspect implements Verb {

  @Override
  public Command command() {
    return Format.addTo(Command.named("inspect", "<file>",
        "Verify a backup offline, and show its cluster and the recovery shards it needs.",
        "Checks all checksums, the Merkle tree and the signature. Exits with 8 if the backup is damaged,\n"
            + "or if a shard is not valid for it."
            + "\n\nExamples:" + "\n  spike operator backup inspect spike.backup"
            + "\n  spike operator backup inspect spike.backup --shard spike.recovery.1.txt")
        .with(Flag.value("FILE", "test this recovery shard file, or - for standard input; one shard is enough",
            BackupRestore.SHARD).repeatable()));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    Format format = Format.of(parsed);
    Backup backup = BackupInspector.read(parsed.arguments(1, 1).getFirst(), console);
    BackupInspector.print(backup, console, format);
    try (RestoreJob job = new RestoreJob(parsed, console, console.directory())) {
      job.readShards();
      new ShardCheck(job, backup.cluster()).requireAllValid();
    }
    return ExitCode.OK;
  }
}
