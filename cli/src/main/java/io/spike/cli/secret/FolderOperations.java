package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.secret.DeletionId;
import io.spike.api.secret.PendingPaths;
import io.spike.cli.command.Console;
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
   * The secrets under {@code prefix} that the caller may see; at least one.
   *
   * @param includeDeleted selects among the secrets that have no current version
   */
  static List<ListNamesAnswer.Name> listSecrets(SpikeClient client, String prefix, Predicate<String> includeDeleted)
      throws CommandException {
    List<ListNamesAnswer.Name> names = listNames(client, prefix, true).stream()
        .filter(name -> !name.deleted() || includeDeleted.test(name.path())).toList();
    if (names.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found under " + prefix + ".");
    return names;
  }

  /** @param withDetails whether to include deleted secrets and summaries */
  private static List<ListNamesAnswer.Name> listNames(SpikeClient client, String prefix, boolean withDetails) {
    List<ListNamesAnswer.Name> names = new ArrayList<>();
    for (ListNamesRequest request = new ListNamesRequest(prefix, true, "", withDetails, "", 0, withDetails);;) {
      ListNamesAnswer page = client.names(request);
      names.addAll(page.names());
      if (page.next().isEmpty())
        return names;
      request = request.next(page);
    }
  }

  /** If the newest version is deleted or has expired, older ones can still be read. True if the caller may not find out. */
  static boolean mayHaveReadableVersion(SpikeClient client, String path) {
    try {
      return CurrentSecret.hasLiveVersion(client, path);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.DENIED && e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
      return e.kind() == SpikeException.Kind.DENIED;
    }
  }

  /** Like {@link #listLiveSecrets}, but also those that have only older live versions. */
  public static List<String> listReadableSecrets(SpikeClient client, String prefix, Predicate<String> isIncluded)
      throws CommandException {
    try {
      return listNames(client, prefix, true).stream().filter(name -> isIncluded.test(name.path()))
          .filter(name -> !name.deleted() || mayHaveReadableVersion(client, name.path()))
          .map(ListNamesAnswer.Name::path).toList();
    } catch (SpikeException e) {
      throw SecretsByPath.errorForPath(e, prefix);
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

  /** Removes what the rotation controller is working on; {@code action} is for the notice, such as "exporting". */
  public static List<String> withoutRotatorSecrets(String folder, List<String> paths, String action, Console console) {
    List<String> kept = paths.stream().filter(path -> !PendingPaths.isEnclosedBy(folder, path)).toList();
    reportRotatorSecrets(paths.size() - kept.size(), action, console);
    return kept;
  }

  static void reportRotatorSecrets(int skipped, String action, Console console) {
    if (skipped > 0)
      console.notice("not " + action + " " + formatSecretCount(skipped) + " in " + PendingPaths.FOLDER
          + ", where the rotation controller keeps pending values");
  }

  /** A request ID identifies one write, and these commands make several. */
  public static void rejectRequestId(ParsedArguments parsed) throws CommandException {
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException.usage(GlobalOptions.REQUEST_ID
          + " cannot be used with a command that makes several writes; it is safe to run again without one.");
  }

  /** A client for one request, which deletes a secret as a member of {@code deletion}. */
  public static SpikeClient forDelete(SpikeClient client, DeletionId deletion) {
    return client.with(client.options().withRequestId(deletion.newRequestId()));
  }

  /** The error for a failed write, with {@code outcomeMessage} saying what it leaves behind. */
  public static CommandException writeError(SpikeException e, String path, String outcomeMessage) {
    CommandException cause = SecretsByPath.errorForPath(e, path);
    return new CommandException(cause.exitCode(), cause.getMessage() + " " + outcomeMessage);
  }

  /** The error for a command that stops after it has finished and printed {@code done} secrets. */
  static CommandException stoppedError(CommandException cause, int done, int total) {
    return cause.withDetail(
        "Stopped after " + done + " of " + formatSecretCount(total) + ". Run the command again to continue.");
  }

  public static String formatSecretCount(int secrets) {
    return secrets + (secrets == 1 ? " secret" : " secrets");
  }
}
