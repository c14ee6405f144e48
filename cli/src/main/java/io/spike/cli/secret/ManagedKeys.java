package io.spike.cli.secret;

import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.Optional;

/** Requires a confirmation before a command changes keys that a rotation rule manages. */
public final class ManagedKeys {

  private ManagedKeys() {}

  /** Empty if there are no keys. */
  public static Optional<String> warning(String path, List<String> keys) {
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(path + ": a rotation rule manages " + String.join(", ", keys)
            + "; changing that by hand revokes no credential, and applications may fail to log in");
  }

  /** Throws unless confirmed. With {@code --yes} it prints no warnings, since the server repeats them. */
  public static void confirm(ParsedArguments parsed, Console console, List<String> warnings) throws CommandException {
    boolean isDryRun = parsed.has(FolderOperations.DRY_RUN);
    if (warnings.isEmpty() || (!isDryRun && Confirmation.isConfirmed(parsed)))
      return;
    warnings.forEach(console::notice);
    // A script that runs in a terminal may discard the output, and goes on after a success.
    if (!isDryRun && !Confirmation.confirm(parsed, console.withOutputOnStderr(), "Continue?"))
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed. Use --yes to skip the prompt.");
  }
}
