package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Listing and error helpers for the commands that work on all secrets under a path prefix (a folder). */
public final class FolderOperations {

  static final String RECURSIVE = "--recursive";
  static final String DRY_RUN = "--dry-run";

  private FolderOperations() {}

  /** The prefix of the paths in a folder. An empty name is rejected, because it may be an unset shell variable. */
  static String prefix(String folder) throws CommandException {
    return SecretArguments.path(folder).endsWith("/") ? folder : folder + "/";
  }

  /**
   * The paths under {@code prefix} that the caller may see; at least one.
   *
   * @param includeDeleted selects among the secrets that have no current version
   */
  static List<String> listSecrets(SpikeClient client, String prefix, Predicate<String> includeDeleted)
      throws CommandException {
    List<String> paths = listNames(client, prefix, true).stream()
        .filter(name -> !name.deleted() || includeDeleted.test(name.path()))
        .map(ListNamesAnswer.Name::path).toList();
    if (paths.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found under " + prefix + ".");
    return paths;
  }

  private static List<ListNamesAnswer.Name> listNames(SpikeClient client, String prefix, boolean withDeleted) {
    List<ListNamesAnswer.Name> names = new ArrayList<>();
    for (ListNamesRequest request = new ListNamesRequest(prefix, true, "", withDeleted, "", 0);;) {
      ListNamesAnswer page = client.names(request);
      names.addAll(page.names());
      if (page.next().isEmpty())
        return names;
      request = request.next(page);
    }
  }

  /** The paths of the live secrets under {@code prefix} that the caller may see. An error names the folder. */
  public static List<String> listLiveSecrets(SpikeClient client, String prefix) throws CommandException {
    try {
      return listNames(client, prefix, false).stream().map(ListNamesAnswer.Name::path).toList();
    } catch (SpikeException e) {
      throw SecretsByPath.errorForPath(e, prefix);
    }
  }

  /** A request ID identifies one write, and these commands make several. */
  public static void rejectRequestId(ParsedArguments parsed) throws CommandException {
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException.usage(GlobalOptions.REQUEST_ID
          + " cannot be used with a command that makes several writes; it is safe to run again without one.");
  }

  /** The error for a failed write, with {@code outcomeMessage} saying what it leaves behind. */
  public static CommandException writeError(SpikeException e, String path, String outcomeMessage) {
    CommandException cause = SecretsByPath.errorForPath(e, path);
    return new CommandException(cause.exitCode(), cause.getMessage() + " " + outcomeMessage);
  }

  /** The error for a command that stops at {@code path}, after it has finished and printed {@code done} secrets. */
  static CommandException stoppedAtError(CommandException cause, String path, int done, int total) {
    return new CommandException(cause.exitCode(), String.valueOf(cause.getMessage()), List.of("Stopped at " + path
        + " after " + done + " of " + formatSecretCount(total) + ". Run the command again to continue."));
  }

  public static String formatSecretCount(int secrets) {
    return secrets + (secrets == 1 ? " secret" : " secrets");
  }
}
