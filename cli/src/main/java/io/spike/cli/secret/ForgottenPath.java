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
 * such as {@code env=prod/db} is valid, so a script is refused only if the argument looks like a credential.
 */
final class ForgottenPath {

  private static final Pattern KEY_AND_VALUE = Pattern.compile("([^/=]+)=(.+)", Pattern.DOTALL);
  /** Matches the end of a name, so that labels such as {@code secret_type}, {@code compass} and {@code key} pass. */
  private static final Pattern CREDENTIAL_KEY = Pattern
      .compile("(?:(?i:pass(?:word|wd|phrase)|pwd?|secret(?:.?id)?|token"
          + "|credentials?|dsn|(?:^|[_.-]|db)pass|(?:[_.-]|api|access|private|secret)key(?:.?base)?)|[a-z](?:Pass|Key))\\d*$");
  /** A URL, or a long word with digits and both cases. Host names, UUIDs and commit IDs are ordinary labels. */
  private static final Pattern CREDENTIAL_VALUE = Pattern.compile("://|(?=\\w*\\d)(?=\\w*[a-z])(?=\\w*[A-Z])\\w{20}");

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
    String problem = "the path '" + prefix + "...' looks like key=value, and paths appear in logs and listings";
    if (CREDENTIAL_KEY.matcher(argument.group(1)).find() || CREDENTIAL_VALUE.matcher(argument.group(2)).find())
      throw CommandException.usage("nothing was written: " + problem
          + ". Put the secret's path before its values, or use --yes if this is the path.");
    // A script that runs in a terminal may discard the output, and goes on after a success.
    if (!Confirmation.warnAndConfirm(parsed, console.withOutputOnStderr(), "warning: " + problem))
      throw new CommandException(ExitCode.CONFLICT, "Nothing was written. Use --yes to skip the prompt.");
  }
}
