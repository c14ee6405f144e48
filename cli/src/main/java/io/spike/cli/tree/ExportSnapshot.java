package io.spike.cli.tree;

import io.spike.api.AsOf;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretDetails;
import io.spike.api.SecretInfo;
import io.spike.api.TenantDetails;
import io.spike.api.WhoAmIAnswer;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.secret.CurrentSecret;
import io.spike.cli.secret.FolderOperations;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads all secrets that {@code spike export} selects as of one log position, so that the export is consistent. Fails
 * if any cannot be read.
 */
final class ExportSnapshot {

  /** The clock difference that the server tolerates. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  private final SpikeClient client;
  private final SpikeClient currentStateClient;
  private final ExportSelection selection;
  private final Console console;
  private final boolean hasExplicitAsOf;
  private final AtomicLong totalBytes = new AtomicLong();
  private final AtomicInteger withCustomMetadata = new AtomicInteger();
  private final AtomicInteger withRenewalDate = new AtomicInteger();

  ExportSnapshot(SpikeClient client, ExportSelection selection, Console console) throws CommandException {
    this.client = client.with(client.options().withAsOf(resolveStableAsOf(client, selection)));
    this.currentStateClient = client.with(client.options().withAsOf(null));
    this.selection = selection;
    this.console = console;
    this.hasExplicitAsOf = client.options().asOf() != null;
  }

  /** A moment whose state no longer changes. */
  private static AsOf resolveStableAsOf(SpikeClient client, ExportSelection selection) throws CommandException {
    AsOf given = client.options().asOf();
    if (given instanceof AsOf.At)
      return given;
    // Finds the latest position, or rejects a time in the future.
    client.names(new ListNamesRequest(selection.folder(), true, "", false, "", 1));
    if (given instanceof AsOf.When when) {
      awaitPast(when.instant());
      return when;
    }
    return new AsOf.At(Objects.requireNonNull(client.position()));
  }

  /** Until a time has passed on the leader's clock too, new writes can still fall before it. */
  private static void awaitPast(Instant time) throws CommandException {
    Duration ahead = Duration.between(Instant.now(), time);
    try {
      // The server has accepted the time, so it is at most CLOCK_SKEW ahead, whatever the local clock says.
      Thread.sleep((ahead.compareTo(CLOCK_SKEW) > 0 ? CLOCK_SKEW : ahead).plus(CLOCK_SKEW));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "The export was interrupted.");
    }
  }

  List<SecretTree.Secret> read() throws CommandException {
    List<String> found = new ArrayList<>();
    // A list across tenants would skip the sealed ones, whereas a list within one of them fails.
    BatchedTasks.ofFolders(client, console).map(folders(), this::listLiveSecrets, found::addAll);
    if (selection.isEverything())
      found.addAll(Folders.listSystemSecrets(client));
    List<String> paths = FolderOperations.withoutRotatorSecrets(selection.folder(), found, "exporting", console);
    List<String> selected = selection instanceof ExportSelection.Hierarchy hierarchy ? select(hierarchy, paths) : paths;
    List<SecretTree.Secret> secrets = new ArrayList<>();
    new BatchedTasks(client, console, "exporting").map(selected, this::read, secrets::add);
    reportOmitted("custom metadata", withCustomMetadata.get());
    reportOmitted("renewal date", withRenewalDate.get());
    return secrets;
  }

  private void reportOmitted(String what, int secretCount) {
    if (secretCount > 0)
      console.notice("not exporting the " + what + " of " + FolderOperations.formatSecretCount(secretCount)
          + "; 'spike tenant export' and backups keep it");
  }

  private static List<String> select(ExportSelection.Hierarchy hierarchy, List<String> paths)
      throws CommandException {
    int outside = (int) paths.stream().filter(path -> SecretTree.locate(path).isEmpty()).count();
    if (outside > 0)
      throw new CommandException(ExitCode.CONFLICT, "This format cannot hold "
          + FolderOperations.formatSecretCount(outside) + " outside the hierarchy; use 'spike export "
          + Folders.toName(hierarchy.folder()) + "', which writes secrets at any path.");
    return paths.stream().filter(path -> SecretTree.locate(path).filter(hierarchy::includes).isPresent()).toList();
  }

  /** Whether the caller's role shows it every selected secret. A listing does not reveal what policies hide. */
  boolean isComplete() {
    WhoAmIAnswer caller = currentStateClient.whoAmI();
    String folder = selection.folder();
    if (!caller.tenant().isEmpty() && !folder.startsWith(Folders.TENANTS + caller.tenant() + "/"))
      return false;
    return caller.roles().stream().anyMatch(role -> role.equals("superuser")
        || (!role.endsWith("/role/auditor") && ("scope " + folder).startsWith(role + "/")));
  }

  /** Expiry writes no log entry, so the latest position can still list versions that have expired by now. */
  private List<String> listLiveSecrets(SpikeClient batching, String folder) throws CommandException {
    List<String> listed = FolderOperations.listLiveSecrets(batching, folder);
    if (hasExplicitAsOf)
      return listed;
    Set<String> liveNow = new HashSet<>(
        FolderOperations.listLiveSecrets(batching.with(currentStateClient.options()), folder));
    List<String> live = new ArrayList<>();
    for (String path : listed) {
      // One that was deleted since the position still belongs to the snapshot: it may have been moved.
      if (liveNow.contains(path) || !hasExpired(path))
        live.add(path);
    }
    return live;
  }

  private boolean hasExpired(String path) throws CommandException {
    long number = CurrentSecret.metadata(client, path).currentVersion();
    try {
      for (SecretDetails.Version version : currentStateClient.details(path).versions()) {
        if (version.number() == number)
          return version.expiryTime() != null && version.expiryTime().equals(version.endedTime());
      }
      return false;
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return false;
      throw CallErrors.of(e, false);
    }
  }

  /** Folders that are each within one tenant. */
  private List<String> folders() throws CommandException {
    if (!Folders.spansTenants(selection.folder()))
      return List.of(selection.folder());
    List<String> folders = new ArrayList<>();
    for (TenantDetails tenant : Folders.allTenants(currentStateClient,
        "Only a superuser can export all tenants; specify "
            + (selection instanceof ExportSelection.Folder ? "a folder such as tenants/NAME." : "--tenant."))) {
      if (!Folders.isErased(tenant)) {
        folders.add(selection.folderOf(tenant.name()));
      } else if (hasExplicitAsOf) {
        console.notice("not exporting the tenant " + tenant.name() + ", which has been erased");
      }
    }
    return folders;
  }

  private SecretTree.Secret read(SpikeClient batching, String path) throws CommandException {
    CurrentSecret secret = CurrentSecret.read(batching, path).orElseThrow(
        () -> new CommandException(ExitCode.CONFLICT, path + " is listed, but its value is no longer available."));
    requireWithinLimit(totalBytes.addAndGet(secret.data().length()));
    if (secret.hasCustomMetadata())
      withCustomMetadata.incrementAndGet();
    SecretInfo info = secret.info();
    if (info.explicitRenewBy() != null)
      withRenewalDate.incrementAndGet();
    return new SecretTree.Secret(path, info.attributes(), /* hasType= */ true, secret.data(), info.creationTimestamp(),
        info.lastUpdated());
  }

  static void requireWithinLimit(long size) throws CommandException {
    if (size > SecretTree.MAX_BYTES)
      throw CommandException.usage("the export is larger than the limit of " + SecretTree.MAX_MIB + " MiB.");
  }
}
