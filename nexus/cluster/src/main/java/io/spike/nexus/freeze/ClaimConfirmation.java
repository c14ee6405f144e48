package io.spike.nexus.freeze;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backupservice.BackupTask;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Confirms the claims of restores while the cluster is frozen. */
public final class ClaimConfirmation {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private ClaimConfirmation() {}

  public static RunningTask start(EventStore store, RaftNode raft, BackupTask backups) {
    RunCondition isLeader = RunCondition.leader(store, raft);
    return PeriodicTask
        .every("move-claims", INTERVAL, () -> confirm(store.state().requireCluster().frozenSequence(), backups))
        .onlyWhen(() -> store.state().isFrozen() && isLeader.isMet()).onPlatformThread().start();
  }

  private static void confirm(long frozenSequence, BackupTask backups) throws IOException, InterruptedException {
    Optional<BackupCatalog> catalog = backups.catalog();
    if (frozenSequence != 0 && catalog.isPresent() && catalog.get().moveMarkers().confirmClaims(frozenSequence)) {
      backups.refresh(catalog.get());
    }
  }
}
