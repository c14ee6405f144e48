package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Parsed;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Listing and error helpers for the commands that work on all secrets under a path prefix (a folder). */
public final class Folders {

  static final String RECURSIVE = "--recursive";
  static final String DRY_RUN = "--dry-run";

  private Folders() {}

  /** The prefix of the paths in a folder. An empty name is rejected, because it may be an unset shell variable. */
  static String prefix(String folder) throws CommandException {
    return SecretArguments.path(folder).endsWith("/") ? folder : folder + "/";
  }

  /**
   * The paths under {@code prefix} that the caller may see; at least one.
   *
   * @param withoutCurrent selects among the secrets that have no current version
   */
  static List<String> secrets(SpikeClient client, String prefix, Predicate<String> withoutCurrent)
      throws CommandException {
    List<String> paths = names(client, prefix, true).stream()
        .filter(name -> !name.deleted() || withoutCurrent.test(name.path()))
        .map(ListNamesAnswer.Name::path).toList();
    if (paths.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found under " + prefix + ".");
    return paths;
  }

  private static List<ListNamesAnswer.Name> names(SpikeClient client, String prefix, boolean withDeleted) {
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
  public static List<String> live(SpikeClient client, String prefix) throws CommandException {
    try {
      return names(client, prefix, false).stream().map(ListNamesAnswer.Name::path).toList();
    } catch (SpikeException e) {
      throw Secrets.failure(e, prefix);
    }
  }

  /** A request ID identifies one write, and these commands make several. */
  public static void rejectRequestId(Parsed parsed) throws CommandException {
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException.usage(GlobalOptions.REQUEST_ID
          + " cannot be used with a command that makes several writes; it is safe to run again without one.");
  }

  /** The error for a failed write, with {@code outcomeMessage} saying what it leaves behind. */
  public static CommandException failure(SpikeException e, String path, String state) {
    CommandException cause = Secrets.failure(e, path);
    return new CommandException(cause.exitCode(), cause.getMessage() + " " + state);
  }

  /** The error for a command that stops at {@code path}, after it has finished and printed {@code done} secrets. */
  static CommandException stopped(CommandException cause, String path, int done, int total) {
    return new CommandException(cause.exitCode(), String.valueOf(cause.getMessage()), List.of("Stopped at " + path
        + " after " + done + " of " + count(total) + ". Run the command again to continue."));
  }

  public static String count(int secrets) {
    return secrets + (secrets == 1 ? " secret" : " secrets");
  }
}
