package io.spike.store.log;

import com.google.protobuf.ByteString;
import io.spike.store.entry.BlindedName;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.Batch;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup into an empty log, chunk by chunk. Its progress is stored with each chunk, so it survives a
 * restart. Apply thread only.
 */
final class BackupRestore {

  /** Takes over once the rows of all chunks are stored. */
  @FunctionalInterface
  interface Completion {
    /**
     * Publishes the restored log, and writes {@link BackupRestore#completionChange()} atomically with its state.
     *
     * @param request the request ID for the entry that records the restore
     */
    void complete(LogState restored, BlindedName request) throws IOException;
  }

  private final GuardedDatabase rows;
  private final Supplier<LogState> state;

  /** @param state supplies the log's published state, which a {@link Completion} changes */
  BackupRestore(GuardedDatabase rows, Supplier<LogState> state) {
    this.rows = rows;
    this.state = state;
  }

  /** The change that ends a restore. */
  static Change completionChange() {
    return Change.delete(Family.META, RowKeys.RESTORE_PROGRESS);
  }

  boolean isInProgress() {
    return rows.get(Family.META, RowKeys.RESTORE_PROGRESS) != null;
  }

  /** Whether the batch begins a restore or arrives during one. */
  boolean isRestoreBatch(Batch batch) {
    return state.get().cluster() == null
        && (isInProgress() || batch.getProposalsList().stream().anyMatch(each -> LogChunk.decode(each).isPresent()));
  }

  /** Accepts the batch's backup chunks and refuses its other proposals; returns one outcome for each. */
  List<Outcome> apply(Batch batch, Completion completion) throws IOException {
    List<Outcome> outcomes = new ArrayList<>();
    for (ByteString proposal : batch.getProposalsList()) {
      Optional<Refusal> refusal = accept(proposal, completion);
      LogState now = state.get();
      outcomes.add(refusal.isPresent()
          ? new Outcome.Refused(refusal.get(), now.sequence(), now.logTime())
          : new Outcome.Accepted(now.position().clusterEpoch(), now.sequence(), now.logTime(), List.of(), false));
    }
    return outcomes;
  }

  private Optional<Refusal> accept(ByteString proposal, Completion completion) throws IOException {
    RestoreProgress progress = RestoreProgress.of(rows.get(Family.META, RowKeys.RESTORE_PROGRESS));
    Optional<LogChunk> decoded = state.get().cluster() == null ? LogChunk.decode(proposal) : Optional.empty();
    if (decoded.isEmpty()) {
      return Optional.of(new Refusal.NotReady());
    }
    LogChunk chunk = decoded.get();
    if (RestoreProgress.isAccepted(progress, chunk)) {
      return Optional.empty();
    }
    Optional<Refusal> refusal = RestoreProgress.checkOrder(progress, chunk);
    if (refusal.isPresent()) {
      return refusal;
    }
    return chunk.isLast() ? complete(progress, chunk, completion) : store(progress, chunk);
  }

  private Optional<Refusal> store(@Nullable RestoreProgress progress, LogChunk chunk) throws IOException {
    Transaction changes = new Transaction(rows::get, rows::scan);
    if (!RestoreProgress.stage(progress, chunk, changes)) {
      return Optional.of(new Refusal.Malformed());
    }
    rows.write(changes.changes());
    return Optional.empty();
  }

  private Optional<Refusal> complete(@Nullable RestoreProgress progress, LogChunk last, Completion completion)
      throws IOException {
    LogState restored;
    try {
      restored = StateLoader.load(rows, LogState.decode(last.state()));
      if (progress == null || restored.cluster() == null || restored.sequence() != progress.lastSequence()
          || !restored.tenants().containsKey(0)) {
        return Optional.of(new Refusal.Malformed());
      }
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      return Optional.of(new Refusal.Malformed());
    }
    completion.complete(restored, RestoreProgress.requestId(last));
    return Optional.empty();
  }
}
