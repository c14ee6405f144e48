package io.spike.nexus.backupservice;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.RestoreProgressResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.SameRelease;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.raft.RaftNode;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.log.DataChanges;
import io.spike.store.log.LogChunk;
import io.spike.store.log.LogPosition;
import io.spike.store.log.Origin;
import io.spike.store.log.RestoreMode;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Operator requests to take a backup, or to restore one into an empty cluster. Thread-safe. */
public final class BackupRequests {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRequests.class);

  private final EventStore store;
  private final RaftNode raft;
  private final LogReader reader;
  private final BackupSpool spool;

  /** A backup of {@code length} bytes to stream to the client; the reader closes {@code bytes}. */
  public record BackupStream(long length, InputStream bytes) {}

  public BackupRequests(EventStore store, RaftNode raft, LogReader reader, BackupSpool spool) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.spool = spool;
  }

  /** Backs up everything acknowledged before this call. Blocks until the backup is on disk. */
  public Result<BackupStream> save(Call call) throws Exception {
    reader.catchUp(call.deadline());
    try {
      return spoolBackup(call);
    } catch (Backups.RootKeyExposedException e) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      LOG.error("cannot create a backup for {}: {}", call.principal(), e.toString());
      throw Failure.notReady(Reason.OVERLOADED,
          "cannot write the backup to this node's disk; check the disk, or use another node");
    }
  }

  private Result<BackupStream> spoolBackup(Call call) throws Failure, IOException, InterruptedException {
    BackupSpool.SpooledBackup spooled = spool.create();
    LogPosition position = spooled.backup().position();
    LOG.info("sending a backup at position {} to {}", position, call.principal());
    try {
      return new Result<>(new BackupStream(Files.size(spooled.file()), spooled.openAndDeleteOnClose()), position);
    } catch (IOException e) {
      spooled.close();
      throw e;
    }
  }

  /**
   * Restores the next chunk of a backup into an empty cluster, which resumes from the backup after the last chunk.
   *
   * @param bytes the output of {@link LogChunk#encode}
   * @throws Failure if the chunk is invalid or the cluster cannot accept it
   */
  public LogPosition restoreChunk(Call call, byte[] bytes, RestoreMode mode) throws Exception {
    LogChunk chunk = LogChunk.decode(bytes)
        .orElseThrow(() -> Failure.badRequest("the request body is not a backup chunk"));
    LogChunk marked = mode.mark(chunk);
    if (isRepeated(marked)) {
      return store.state().position();
    }
    if (chunk.number() == 0) {
      SameRelease.require(raft, store.log().maxFeatureLevel(), call.deadline());
      LOG.warn("{} started restoring a backup into this empty cluster", call.principal());
    }
    byte[] proposal = marked.encode();
    switch (Outcome.decode(Await.on(raft.submit(proposal, call.deadline()), call.deadline()))) {
      case Outcome.Accepted accepted -> Await.on(store.log().await(accepted.sequence()), call.deadline());
      case Outcome.Refused(Refusal.NothingNew _, long _, long _) ->
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "backup chunk " + chunk.number() + " is out of order");
      case Outcome.Refused refused -> {
        // An earlier attempt may have completed the restore while this one was under way.
        Await.on(store.log().await(refused.sequence()), call.deadline());
        if (!isRepeated(marked)) {
          throw Failure.of(ErrorCode.ENTITY_EXISTS, describeConflict());
        }
      }
    }
    if (chunk.isLast()) {
      LOG.warn("restored the cluster from a backup at position {}", store.state().position());
    }
    return store.state().position();
  }

  /**
   * Whether the chunk is of the restore that has completed here. Once data has changed, a whole new upload is refused,
   * because its sender would take the success for a rollback.
   */
  private boolean isRepeated(LogChunk marked) {
    return store.log().isRestoredFrom(marked)
        && (marked.isLast()
            || DataChanges.findFirstAfter(store.log(), store.log().origin().restoreSequence()).isEmpty());
  }

  private String describeConflict() {
    if (store.state().cluster() == null) {
      return "the cluster contains a partial restore of a different backup, or one that differs in --rehearsal or "
          + "was begun by an earlier version; resume that restore, or start again with empty data directories";
    }
    Origin origin = store.log().origin();
    return origin.restoreSequence() == 0
        ? "the cluster is not empty; restore the backup into a new cluster that has not been bootstrapped"
        : "the cluster is not empty, because a restore completed in it at " + Clocks.instant(origin.restoreTime())
            + "; check it with 'spike status', or restore the backup into a new cluster that has not been bootstrapped";
  }

  /** From this node's state, which is enough because the log checks the ID of each chunk. */
  public Result<RestoreProgressResponse> restoreProgress() {
    return new Result<>(new RestoreProgressResponse(store.log().unfinishedRestoreId()), store.state().position());
  }
}
