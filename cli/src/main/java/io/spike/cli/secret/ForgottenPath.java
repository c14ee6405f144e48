package io.spike.cli.secret;

import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a {@code key=value} argument in place of the path, which would put the value into logs and listings. A path
 * such as {@code env=prod/db} is valid, so the user can confirm it.
 */
final class ForgottenPath {

  private static final Pattern KEY_AND_VALUE = Pattern.compile("([^/=]+)=(.+)", Pattern.DOTALL);

  private ForgottenPath() {}

  /** Throws unless the write may proceed. Neither sends nor prints the text after the equals sign. */
  static void confirm(String path, ParsedArguments parsed, Console console, SpikeClient client)
      throws CommandException {
    Matcher argument = KEY_AND_VALUE.matcher(path);
    if (!argument.matches() || Confirmation.isConfirmed(parsed))
      return;
    String prefix = argument.group(1) + "=";
    if (FolderOperations.listLiveSecrets(client, prefix).contains(path))
      return;
    // A script that runs in a terminal may discard the output, and goes on after a success.
    if (!Confirmation.warnAndConfirm(parsed, console.withOutputOnStderr(), "the path '" + prefix
        + "...' looks like key=value, and paths appear in logs and listings; a secret's path comes before its values"))
      throw new CommandException(ExitCode.CONFLICT, "Nothing was written. Use --yes to skip the prompt.");
  }
}
