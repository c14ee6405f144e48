package io.spike.cli.backup;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.store.backup.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** The {@code spike operator backup save} command: downloads an encrypted backup of the cluster and verifies it. */
public final class BackupSave extends ClusterVerb {

  public BackupSave() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("save", "<file>",
        "Save an encrypted backup of the whole cluster to a file.",
        "The backup cannot be decrypted without recovery shards. A new file is readable only by its owner and\n"
            + "appears only when it is complete." + "\n\nExample:" + "\n  spike operator backup save spike.backup");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    // The summary would become part of the backup.
    if (OutputTarget.isStandardOutput(name) || isStandardOutput(name, console))
      throw CommandException.usage("a backup cannot be saved to standard output; name a file.");
    if (isSpecialFile(name, console))
      throw CommandException
          .usage("'" + name + "' is not a regular file, so the backup might not be kept; name a file.");
    return client -> {
      Backup backup;
      try (OutputTarget file = OutputTarget.forExport(name, console);
          Progress progress = Progress.start(console, "saving the backup")) {
        backup = VerifiedDownload.copy(client.backups()::save, progress.counting(file));
        file.finish();
      } catch (IOException e) {
        throw new CommandException(ExitCode.USAGE, e.getMessage() + ".");
      }
      BackupInspector.print(backup, console);
      return ExitCode.OK;
    };
  }

  private static boolean isStandardOutput(String name, Console console) {
    try {
      return Files.isSameFile(console.directory().resolve(name), Path.of("/dev/stdout"));
    } catch (IOException | InvalidPathException _) {
      return false;
    }
  }

  private static boolean isSpecialFile(String name, Console console) {
    try {
      Path file = console.directory().resolve(name);
      return Files.exists(file) && !Files.isRegularFile(file);
    } catch (InvalidPathException _) {
      return false;
    }
  }
}
