package io.spike.nexus.proof;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.BootstrapAdvice;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.VisibleEntries;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Serves Merkle inclusion and consistency proofs for the event log. The signed tree head (checkpoint) and its key come
 * from this node's local state, even when sealed; a sealed node decrypts nothing in an entry. Thread-safe.
 */
public final class LogProofs {

  /** Checkpoints are a second apart. */
  private static final Duration CHECKPOINT_WAIT = Duration.ofSeconds(3);

  private final EventStore store;
  private final LogReader reader;
  private final Prover prover;

  public LogProofs(EventStore store, LogReader reader) {
    this.store = store;
    this.reader = reader;
    this.prover = new Prover(store);
  }

  /** The newest signed tree head of the log. */
  public Result<String> checkpoint() throws Failure {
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
    return Failure.notReady(Reason.UNINITIALIZED, BootstrapAdvice.NOT_INITIALIZED);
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
      requireVisible(call, sequence, sequence);
      awaitSigned(sequence, call.deadline());
      return prover.prove(sequence);
    });
    if (!bundle.value().parts().isEmpty()) {
      call.audit().setNamesDecrypted();
    }
    return bundle;
  }

  /**
   * Proves all entries of a span, a range of consecutive entries. A caller confined to a tenant can prove only a span
   * of that tenant's entries.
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
      Predicate<Entry> isVisible = requireVisible(call, first, last);
      requireNoneSealed(first, last, view.state());
      SortedSet<Long> supportingEntries = withSupport ? prover.findSupportingEntries(first, last) : new TreeSet<>();
      supportingEntries.removeIf(at -> !isVisible.test(store.log().requireEntry(at)));
      awaitSigned(supportingEntries.isEmpty() ? last : Math.max(last, supportingEntries.last()), call.deadline());
      return prover.proveSpan(first, last, supportingEntries);
    });
    call.audit().setNamesDecrypted();
    return span;
  }

  /** Denies the call unless the caller may see all of these entries, and returns the test for others. */
  private Predicate<Entry> requireVisible(Call call, long first, long last) throws Exception {
    Predicate<Entry> isVisible = VisibleEntries.filterFor(call.principal(), store);
    for (long at = first; at <= last; at++) {
      if (!isVisible.test(store.log().requireEntry(at))) {
        call.permissions().deny("entry " + at + " is outside of the caller's scope");
      }
    }
    return isVisible;
  }

  /** A span must disclose the content of all its entries, or it proves nothing. */
  private void requireNoneSealed(long first, long last, LogState state) throws Failure {
    for (long at = first; at <= last; at++) {
      Tenant tenant = state.tenants().get(store.log().requireEntry(at).header().tenant());
      if (tenant != null && tenant.state() == Tenant.State.SEALED) {
        throw Failure.of(ErrorCode.TENANT_SEALED, "entry " + at + " belongs to tenant "
            + store.tenants().name(tenant.number()).orElse("")
            + ", which is sealed; unseal the tenant to create this proof");
      }
    }
  }

  /** A checkpoint is itself an entry, so wait for the log to grow. */
  private void awaitSigned(long sequence, Instant deadline) throws Exception {
    Instant timeout = Instant.now().plus(CHECKPOINT_WAIT);
    while (true) {
      long end = store.state().sequence();
      if (prover.isCoveredByCheckpoint(sequence)) {
        return;
      }
      try {
        Await.on(store.log().await(end + 1), timeout.isBefore(deadline) ? timeout : deadline);
      } catch (TimeoutException _) {
        throw Failure.notReady(Reason.LAGGING, "no signed checkpoint covers this entry yet; retry later");
      }
    }
  }
}
