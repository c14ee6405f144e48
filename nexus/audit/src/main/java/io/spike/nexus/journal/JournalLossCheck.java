package io.spike.nexus.journal;

import io.spike.nexus.journal.JournalMarkers.LossCause;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import java.time.Instant;
import java.util.Optional;

/**
 * At startup, writes a gap record to the audit log if {@link JournalMarkers} shows that audit records in this node's
 * journal, its local buffer for the replicated log, may have been lost.
 */
public record JournalLossCheck(JournalMarkers markers, EventStore store, LogWriter.CatchUp catchUp, String node)
    implements
      JournalTask.Preparation {

  @Override
  public void run(JournalTask task, Instant deadline) throws Exception {
    for (Optional<LossCause> found; (found = markers.findUnreportedCause()).isPresent();) {
      catchUp.await(deadline);
      LostJournal lost = LostJournal.of(store, node);
      if (found.get() != LossCause.CREATED || hasServedThisCluster(lost)) {
        task.reportPossibleLoss(lost, found.get().cause);
      }
      markers.clear(found.get());
    }
  }

  /** After a restore, the log also has the records of the old cluster's node with the same name. */
  private boolean hasServedThisCluster(LostJournal lost) {
    return lost.lastEntry() != 0
        && store.log().clusterEpochOf(lost.lastEntry()) == store.state().position().clusterEpoch();
  }
}
