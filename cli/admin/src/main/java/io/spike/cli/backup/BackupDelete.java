package io.spike.cli.backup;

import io.spike.api.DeleteBackupsRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator backup delete} command: deletes another history's scheduled backups. */
public final class BackupDelete extends ClusterVerb {

  private static final String FORCE = "--force";

  public BackupDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("delete", "<history>", "Delete the scheduled backups of another history.",
        "A cluster never deletes the backups of its predecessor or of a restored copy by itself. 'spike status'",
        "names their histories. This lists the files, and deletes them after you confirm.",
        "Exits with 9 if a bucket retains old versions of them.",
        "\nExample:\n  spike operator backup delete 5f0c1e7a9b3d2c48")
        .with(Flag.toggle("delete them even if their cluster may still be in use", FORCE)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String history = parsed.arguments(1, 1).getFirst();
    boolean force = parsed.has(FORCE);
    return client -> {
      client.backups().delete(new DeleteBackupsRequest(history, force, true)).files().forEach(console.out()::println);
      if (!Confirmation.confirm(parsed, console, "Permanently delete these files?"))
        return ExitCode.OK;
      if (client.backups().delete(new DeleteBackupsRequest(history, force, false)).retainsVersions()) {
        console
            .notice("the files are deleted, but the bucket retains old versions of them; the node's log has the cause. "
                + "Remove them with an S3 client or a lifecycle rule");
        return ExitCode.INCOMPLETE;
      }
      console.out().println("OK");
      return ExitCode.OK;
    };
  }
}
