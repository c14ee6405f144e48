package io.spike.nexus.checkpoint;

import io.spike.nexus.log.LogWriter;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;

/**
 * Commits the checkpoints of this node's backups.
 *
 * @param self this node's SPIFFE ID
 */
public record BackupCheckpoints(EventStore store, LogWriter writer, String self) implements Backups.CheckpointRecorder {

  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(3);

  @Override
  public boolean record(long size) throws Exception {
    Caller caller = new Caller(self, "a backup is being written", "");
    return writer.submitControlEntry(() -> store.controlProposals().checkpoint(caller, size),
        Instant.now().plus(COMMIT_TIMEOUT)) instanceof Outcome.Accepted;
  }
}
