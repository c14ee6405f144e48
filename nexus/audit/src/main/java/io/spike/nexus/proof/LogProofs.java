package io.spike.nexus.proof;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.LoggedEntry;
import io.spike.store.log.LogState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves Merkle inclusion and consistency proofs for the event log. The signed tree head (checkpoint) and its key come
 * from this node's local state, even when sealed; a sealed node decrypts nothing in an entry. Thread-safe.
 */
public final class LogProofs {

  private final EventStore store;
  private final LogReader reader;
  private final CheckpointWaiter checkpoints;
  private final Prover prover;

  public LogProofs(EventStore store, LogReader reader, CheckpointWaiter checkpoints) {
    this.store = store;
    this.reader = reader;
    this.checkpoints = checkpoints;
    this.prover = new Prover(store);
  }

  /** The newest signed tree head of the log. */
  public Result<String> checkpoint(Call call) throws Exception {
    checkpoints.tryRefresh(call.deadline());
    LogState state = store.state();
    String checkpoint = store.log().checkpointState().checkpoint();
    if (checkpoint.isEmpty()) {
      throw noCheckpointFailure(state);
    }
    return new Result<>(checkpoint, state.position());
  }

  public Result<String> logPublicKey() throws Failure {
    LogState state = store.state();
    return new Result<>(
        Prover.logPublicKey(Optional.ofNullable(state.cluster())).orElseThrow(LogProofs::uninitializedFailure),
        state.position());
  }

  /**
   * Returns a consistency proof. Linearizable, so that a lagging node does not appear to have a truncated log.
   *
   * @param size the size of the known tree, at least 1
   * @param to the size of the newer tree, at least {@code size}; 0 for the latest signed head
   */
  public Result<ConsistencyProof> proveConsistency(Call call, long size, long to) throws Exception {
    if (to == 0) {
      checkpoints.tryRefresh(call.deadline());
    }
    return reader.read(call, view -> {
      if (to > view.state().sequence()) {
        throw Failure.notFound("there is no entry " + to + ": the log ends before it");
      }
      return prover.proveConsistency(size, to).orElseThrow(() -> noCheckpointFailure(view.state()));
    });
  }

  private static Failure noCheckpointFailure(LogState state) {
    return state.cluster() == null
        ? uninitializedFailure()
        : Failure.notReady(Reason.LAGGING, "no signed checkpoint exists yet; retry later");
  }

  private static Failure uninitializedFailure() {
    return Failure.notReady(Reason.UNINITIALIZED, Failure.NOT_INITIALIZED);
  }

  /**
   * Proves the entry at {@code sequence} (from 1), waiting briefly for a checkpoint that covers it. A caller confined
   * to a tenant can prove only that tenant's entries.
   */
  public Result<AuditBundle> prove(Call call, long sequence) throws Exception {
    Result<AuditBundle> bundle = reader.read(call, view -> {
      if (view.state().sequence() < sequence) {
        throw Failure.notFound("there is no such entry: the log ends before it");
      }
      AuditLogReader log = store.auditLog().newReader();
      LoggedEntry logged = requireVisible(call, VisibleEntries.of(call.principal(), store), log, sequence);
      return prover.prove(logged, log.tree(), checkpoints.awaitEntry(sequence, call.deadline()));
    });
    if (!bundle.value().parts().isEmpty()) {
      call.audit().setNamesDecrypted();
    }
    return bundle;
  }

  /** Proves permanent entries that the caller of this method has authorized, in ascending order, under one checkpoint. */
  public List<AuditBundle> proveAll(List<Long> sequences, Instant deadline) throws Exception {
    CheckpointState checkpoint = checkpoints.awaitEntry(sequences.getLast(), deadline);
    AuditLogReader log = store.auditLog().newReader();
    return sequences.stream().map(each -> prover.prove(log.entry(each).orElseThrow(), log.tree(), checkpoint)).toList();
  }

  /** The name and hash of the key that signs checkpoints. */
  public String logKeyId() {
    return Prover.logKeyId(store);
  }

  /**
   * Proves all entries of a span, a range of consecutive entries. A caller confined to a tenant can prove only a span
   * of that tenant's entries, and gets only its own section of a batch.
   *
   * @param first the first sequence number, from 1
   * @param last the last sequence number, at least {@code first}
   * @param withSupport whether the caller can read {@link AuditSpan#support()}
   */
  public Result<AuditSpan> proveSpan(Call call, long first, long last, boolean withSupport) throws Exception {
    Result<AuditSpan> span = reader.read(call, view -> {
      if (view.state().sequence() < last) {
        throw Failure.notFound("there is no entry " + last + ": the log ends before it");
      }
      AuditLogReader log = store.auditLog().newReader();
      VisibleEntries visible = VisibleEntries.of(call.principal(), store);
      SpanBuilder builder = new SpanBuilder(store, log, visible);
      for (long at = first; at <= last; at++) {
        builder.add(requireVisible(call, visible, log, at));
      }
      if (withSupport) {
        builder.addSupport();
      }
      return builder.build(checkpoints.awaitEntry(builder.lastSequence(), call.deadline()));
    });
    call.audit().setNamesDecrypted();
    return span;
  }

  /** Reads an entry, and denies the call unless the caller may see it. */
  private static LoggedEntry requireVisible(Call call, VisibleEntries visible, AuditLogReader log, long sequence)
      throws Exception {
    LoggedEntry logged = log.entry(sequence).orElseThrow(() -> Failure.of(ErrorCode.ENTRY_REMOVED, "entry " + sequence
        + " was removed by audit retention or the size limit; run 'spike audit query --entries --from " + sequence
        + "' to see which entries remain, or restore an older backup to a separate cluster"));
    if (!visible.includes(logged)) {
      call.permissions().deny("entry " + sequence + " is outside of the caller's scope");
    }
    return logged;
  }
}
