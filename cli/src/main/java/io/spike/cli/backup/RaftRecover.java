package io.spike.cli.backup;

import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Target;
import io.spike.cli.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.nexus.backup.SurvivorBackup;
import io.spike.store.backup.Backup;
import io.spike.store.backup.SurvivingLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;

/** {@code spike operator raft recover}: connects to nothing. */
public final class RaftRecover implements Verb {

  private static final String DATA = "--data-dir";

  @Override
  public Command command() {
    return Command.named("recover", "<file>",
        "After the loss of a majority: writes all that a surviving node holds into a backup.",
        "Run it on the machine of each node that is left, with the node stopped. It changes nothing there, and tells how far the",
        "node's log goes and what may be missing. 'spike operator backup restore --unsigned' has a new cluster go on from the file.")
        .with(Flag.value("DIR", "the node's data directory (SPIKE_NEXUS_DATA_DIR)", DATA));
  }

  @Override
  public int run(Parsed parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    String data = parsed.value(DATA, console.variable("SPIKE_NEXUS_DATA_DIR"));
    if (data.isEmpty())
      throw CommandException.usage("name the node's data directory with " + DATA + ".");
    SurvivingLog log;
    try (Target file = Target.of(name, console)) {
      log = write(console.directory().resolve(data), file);
      file.finish();
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, e.getMessage() + ".");
    }
    Backup backup = BackupText.read(name, console);
    BackupText.print(backup, console);
    console.out().print(
        """

            The node's Raft log ends with term %d, index %d. Where more nodes are left, go on from the file with the highest term, and of
            equal terms the highest index: it has what the others have.
            %d entries came from that log alone, not from the node's store: kept, whether a majority had them or not.
            May be missing: what other nodes acknowledged after %s. Its positions, beyond %s, will be answered with position_lost.

            To go on: set the data directories of all nodes aside, the lost ones' for good; start the nodes that are left, or new ones,
            with empty ones and a new SPIKE_NEXUS_CLUSTER; then 'spike operator backup restore --unsigned %s'.
            """
            .formatted(log.term(), log.index(), log.found(), Instant.ofEpochSecond(0, backup.time()), backup.position(),
                name));
    return ExitCode.OK;
  }

  private static SurvivingLog write(Path data, OutputStream file) throws IOException, CommandException {
    try {
      return SurvivorBackup.write(data, file);
    } catch (RuntimeException | LinkageError e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "the node's files cannot be read: " + e + ".");
    }
  }
}
