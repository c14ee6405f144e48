package io.spike.nexus.backupservice;

import io.spike.api.DeleteBackupsRequest;
import io.spike.api.DeleteBackupsResponse;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.backup.OtherHistory;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes another history's scheduled backups at an operator's request. Thread-safe. */
public final class BackupDeletion {

  private static final Logger LOG = LoggerFactory.getLogger(BackupDeletion.class);

  private final EventStore store;
  private final LogReader reader;
  private final BackupTask task;

  public BackupDeletion(EventStore store, LogReader reader, BackupTask task) {
    this.store = store;
    this.reader = reader;
    this.task = task;
  }

  public static @Nullable String validationError(DeleteBackupsRequest request) {
    return BackupName.HISTORY.matcher(request.history()).matches()
        ? null
        : "the history must be 16 hexadecimal digits or epoch-N, as in the Backup line of 'spike status'";
  }

  public Result<DeleteBackupsResponse> delete(Call call, DeleteBackupsRequest request) throws Exception {
    reader.catchUp(call.deadline());
    BackupCatalog catalog = task.catalog().orElseThrow(() -> Failure.badRequest(store.log().origin().isRehearsal()
        ? "this cluster is a rehearsal, which never changes the backup target; use the original cluster"
        : "this node has no backup target; set SPIKE_NEXUS_BACKUP_TARGET"));
    try {
      OtherHistory other = findDeletable(catalog, request);
      boolean retainsVersions = false;
      if (!request.dryRun()) {
        LOG.warn("{} is deleting the backups of history {}", call.principal(), other.id());
        retainsVersions = !catalog.delete(other);
        task.refresh(catalog);
      }
      return new Result<>(
          new DeleteBackupsResponse(other.files().stream().map(BackupName::file).sorted().toList(), retainsVersions,
              null),
          store.state().position());
    } catch (IOException e) {
      LOG.error("cannot delete the backups of history {}: {}", request.history(), e.toString());
      throw Failure.notReady(Reason.OVERLOADED,
          "the backup target failed; see this node's log for the cause, and retry");
    }
  }

  private OtherHistory findDeletable(BackupCatalog catalog, DeleteBackupsRequest request)
      throws Failure, IOException, InterruptedException {
    if (catalog.isOwn(request.history())) {
      throw Failure
          .badRequest("that is this cluster's own history; lower SPIKE_NEXUS_BACKUP_KEEP to keep fewer backups");
    }
    BackupCatalog.Listing listing = catalog.list();
    OtherHistory other = listing.others().stream().filter(each -> each.id().equals(request.history())).findFirst()
        .orElseThrow(
            () -> Failure.notFound("the target has no backup of that history; see the Backup line of 'spike status'"));
    if (listing.verifiedUpTo(Instant.now()).newestRestorableTime(store.state().cluster()).isEmpty()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "this cluster has no verified backup of its own yet; wait until 'spike status' shows one");
    }
    if (!request.force() && other.mayBeRunning(Clocks.instant(store.log().historyStartTime()), task.interval())) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "that history has a backup of " + other.newestTime()
          + ", and its cluster may still be running; if you are sure that it is not, add --force");
    }
    Instant dayAgo = Instant.now().minus(Duration.ofDays(1));
    if (!request.force() && new Increments(catalog.target(), catalog.cluster(), other.id())
        .listAfter(other.files().getFirst().position().sequence()).keySet().stream()
        .anyMatch(name -> name.time().isAfter(dayAgo))) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "that history has shipped entries within the last day; if you are sure that its cluster has stopped, add --force");
    }
    return other;
  }
}
