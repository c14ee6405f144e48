package io.spike.cli.secret;

import io.spike.api.ErrorCause;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.RemoveVersionsAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Optional;

/**
 * The commands {@code spike secret delete}, {@code undelete} and {@code destroy}: soft-delete, restore or permanently
 * remove versions of a secret.
 */
public final class SecretVersions extends ClusterVerb {

  private static final String ALL = "--all";
  private static final long UNKNOWN_VERSION = -1;

  private enum Change {
    DELETE, UNDELETE, DESTROY
  }

  private final Change change;

  private SecretVersions(Change change) {
    super(/* write= */ true);
    this.change = change;
  }

  public static SecretVersions delete() {
    return new SecretVersions(Change.DELETE);
  }

  public static SecretVersions undelete() {
    return new SecretVersions(Change.UNDELETE);
  }

  /** {@code spike secret destroy}, which Go SPIKE does not have. */
  public static SecretVersions destroy() {
    return new SecretVersions(Change.DESTROY);
  }

  @Override
  protected Command declareCommand() {
    Command command = switch (change) {
      case DELETE -> Command.named("delete", "<path>", "Soft-delete versions of a secret.",
          "Without -v, deletes the current version. Reads then no longer find the secret, and synced Kubernetes Secrets\n"
              + "are deleted. Go SPIKE's clients get the previous version, and so do all SPIKE clients below feature level 8.\n"
              + "To undo a write, use 'spike secret rollback'. To restore deleted versions, use 'spike secret undelete'."
              + "\n\nExamples:"
              + "\n  spike secret delete app/db -v 1,2" + "\n  spike secret delete -r app/old --dry-run")
          .with(
              Flag.toggle("delete all versions of every secret in the folder <path>", "-r", FolderOperations.RECURSIVE))
          .with(Flag.toggle("with -r, list the secrets and delete nothing", FolderOperations.DRY_RUN));
      case UNDELETE -> FolderUndelete.addTo(Command.named("undelete", "<path>",
          "Restore deleted versions of a secret, or a deleted folder.",
          "Without -v, restores the newest version if it is deleted or has expired.",
          "With -r, what was deleted earlier stays deleted, and secrets that were written since are kept.",
          "Lists what it skips or what needs a pilot, and then exits with 5. It is safe to run again.",
          "\nExamples:\n  spike secret undelete app/db -v 2\n  spike secret undelete -r app"));
      case DESTROY -> Command.named("destroy", "<path>", "Permanently destroy versions of a secret.",
          "Requires -v or --all. The values are removed from every node; the log still shows that they existed."
              + "\n\nExample:" + "\n  spike secret destroy app/db -v 1");
    };

    return SecretArguments
        .addCas(SecretArguments.addVersions(Confirmation.addTo(command)).with(Flag.toggle(switch (change) {
          case DELETE -> "delete all versions, so that none can be read by its number";
          case UNDELETE -> "undelete all restorable versions";
          case DESTROY -> "destroy all versions and remove the secret from listings";
        }, ALL)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FolderOperations.RECURSIVE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    parsed.rejectDependentsWithout(FolderOperations.RECURSIVE, FolderOperations.DRY_RUN, FolderUndelete.DELETION,
        FolderUndelete.SINCE);
    if (parsed.has(FolderOperations.RECURSIVE)) {
      parsed.rejectTogether(FolderOperations.RECURSIVE, "--versions", "--cas");
      FolderOperations.rejectRequestId(parsed);
      return change == Change.UNDELETE
          ? FolderUndelete.of(FolderOperations.prefix(path), parsed, console)
          : new FolderDelete(FolderOperations.prefix(path), parsed, console);
    }
    boolean all = parsed.has(ALL);
    if (all && SecretArguments.hasVersions(parsed))
      throw CommandException.usage("--all cannot be used with --versions.");
    if (change == Change.DESTROY && !all && !SecretArguments.hasVersions(parsed))
      throw CommandException
          .usage("specify the versions to destroy permanently with --versions, or use --all.");
    RemoveVersionsRequest request = new RemoveVersionsRequest(path, SecretArguments.versions(parsed), all,
        SecretArguments.cas(parsed));
    return client -> {
      boolean checksExposure = ExposureWarnings.mayCheck(client);
      long previous = checksExposure ? currentVersion(client, path) : 0;
      Optional<String> deletedValues = previous != 0 && removes(request, previous)
          ? ExposureWarnings.ofDeletedValues(client, path)
          : Optional.empty();
      RemoveVersionsAnswer response = new ManagedKeyGuard(parsed, console, path,
          (metadata, _) -> changesCurrent(request, metadata)).write(client, each -> send(each, request));
      long current = response.currentVersion();
      console.out().println("OK");
      if (!response.warning().isEmpty())
        console.notice(response.warning());
      deletedValues.ifPresent(console::notice);
      if (checksExposure && current != 0 && current != previous)
        ExposureWarnings.ofRestoredValues(client, path).ifPresent(console::notice);
      console.notice(current == 0
          ? "the secret now has no current version"
          : "the current version is now " + current);
      return ExitCode.OK;
    };
  }

  private static long currentVersion(SpikeClient client, String path) {
    try {
      return client.readMetadata(path).currentVersion();
    } catch (SpikeException _) {
      // If the cause lasts, the change itself reports it.
      return UNKNOWN_VERSION;
    }
  }

  private boolean changesCurrent(RemoveVersionsRequest request, ReadMetadataResponse metadata) {
    long current = metadata.currentVersion();
    if (change != Change.UNDELETE)
      return current != 0 && removes(request, current);
    return current == 0 || CurrentSecret.fallsBack(metadata);
  }

  private boolean removes(RemoveVersionsRequest request, long current) {
    return change != Change.UNDELETE
        && (request.versions().isEmpty() || request.versions().contains(0L) || request.versions().contains(current));
  }

  private RemoveVersionsAnswer undelete(SpikeClient client, RemoveVersionsRequest request) throws CommandException {
    try {
      return client.undelete(request);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND || request.all()
          || request.versions().stream().anyMatch(v -> v != 0))
        throw e;
      throw new CommandException(ExitCode.NOT_FOUND, "Resource not found. Without -v, undelete restores only the "
          + "newest version, if that is deleted and not destroyed; 'spike secret metadata get' lists the versions. "
          + "For a folder, use -r.");
    }
  }

  private static RemoveVersionsAnswer destroyVersions(SpikeClient client, RemoveVersionsRequest request)
      throws CommandException {
    try {
      return client.destroy(request);
    } catch (SpikeException e) {
      if (e.errorCause() == ErrorCause.MANAGED_KEYS)
        throw e;
      throw OwnerAdvice.addTo(CallErrors.of(e, /* write= */ true), e, "Destroying values");
    }
  }

  private RemoveVersionsAnswer send(SpikeClient client, RemoveVersionsRequest request) throws CommandException {
    return switch (change) {
      case DELETE -> client.delete(request);
      case UNDELETE -> undelete(client, request);
      case DESTROY -> destroyVersions(client, request);
    };
  }
}
