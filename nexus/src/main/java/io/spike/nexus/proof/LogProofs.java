package io.spike.nexus.proof;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.OwnEntries;
import io.spike.nexus.log.Reader;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;

/**
 * Proves entries, and that the log only grew. The signed head and its key are told from this node's state as it is, sealed or not; a
 * sealed node opens nothing of an entry. Thread-safe.
 */
public final class LogProofs {

  /** A checkpoint is due a second after the one before. */
  private static final Duration UNTIL_SIGNED = Duration.ofSeconds(3);

  private final EventStore store;
  private final Reader reader;
  private final Prover prover;

  /** Of this store. */
  public LogProofs(EventStore store, Reader reader) {
    this.store = store;
    this.reader = reader;
    this.prover = new Prover(store);
  }

  /** The newest signed head of the log. */
  public Result<String> checkpoint() throws Failure {
    LogState state = store.state();
    String checkpoint = store.log().head().checkpoint();
    if (checkpoint.isEmpty()) {
      throw unsigned(state);
    }
    return new Result<>(checkpoint, state.position());
  }

  /** The key that signs it, as verifiers take it. */
  public Result<String> key() throws Failure {
    LogState state = store.state();
    return new Result<>(Prover.key(Optional.ofNullable(state.cluster())).orElseThrow(LogProofs::uninitialized),
        state.position());
  }

  /**
   * Proves that the log only grew; linearizable, so that a node that lags shows no log that was cut back.
   *
   * @param size of the tree that is known, from 1
   * @param to of the newer one, not below; 0 for that of the newest signed head
   */
  public Result<ConsistencyProof> consistency(Call call, long size, long to) throws Exception {
    return reader.read(call, view -> {
      if (to > view.state().sequence()) {
        throw Failure.notFound("there is no entry " + to);
      }
      return prover.consistency(size, to).orElseThrow(() -> unsigned(view.state()));
    });
  }

  private static Failure unsigned(LogState state) {
    return state.cluster() == null
        ? uninitialized()
        : Failure.notReady(Reason.LAGGING, "no head of the log is signed yet");
  }

  private static Failure uninitialized() {
    return Failure.notReady(Reason.UNINITIALIZED, "the cluster was never bootstrapped");
  }

  /**
   * Proves the entry at {@code sequence}, from 1; waits a moment for a checkpoint that covers it. Who is confined to a tenant gets
   * proofs of that one's entries alone.
   */
  public Result<AuditBundle> prove(Call call, long sequence) throws Exception {
    Result<AuditBundle> bundle = reader.read(call, view -> {
      if (view.state().sequence() < sequence) {
        throw Failure.notFound("there is no such entry");
      }
      if (!OwnEntries.of(call.principal(), store).test(store.log().requireEntry(sequence))) {
        call.rights().deny("entry " + sequence + " is outside of the caller's scope");
      }
      awaitSigned(sequence, call.deadline());
      return prover.prove(sequence);
    });
    if (!bundle.value().parts().isEmpty()) {
      call.opensNames();
    }
    return bundle;
  }

  /**
   * Proves all entries of a span, for those who may see every one: who is confined to a tenant is denied.
   *
   * @param first sequence of the first entry, from 1
   * @param last sequence of the last one, not below
   * @param withSupport whether the caller can read {@link AuditSpan#support()}
   */
  public Result<AuditSpan> span(Call call, long first, long last, boolean withSupport) throws Exception {
    if (call.principal().scope().isPresent()) {
      call.rights().deny("a span has entries of all tenants");
    }
    Result<AuditSpan> span = reader.read(call, view -> {
      if (view.state().sequence() < last) {
        throw Failure.notFound("there is no entry " + last);
      }
      requireNoneSealed(first, last, view.state());
      SortedSet<Long> support = withSupport ? prover.support(first, last) : new TreeSet<>();
      awaitSigned(support.isEmpty() ? last : Math.max(last, support.last()), call.deadline());
      return prover.span(first, last, support);
    });
    call.opensNames();
    return span;
  }

  /** A span tells all that its entries do, or proves nothing. */
  private void requireNoneSealed(long first, long last, LogState state) throws Failure {
    for (long at = first; at <= last; at++) {
      Tenant tenant = state.tenants().get(store.log().requireEntry(at).header().tenant());
      if (tenant != null && tenant.state() == Tenant.State.SEALED) {
        throw Failure.of(ErrorCode.TENANT_SEALED, "entry " + at + " is of tenant "
            + store.tenantName(tenant.number()).orElse("")
            + ", which is sealed: it must be unsealed before this is proven");
      }
    }
  }

  /** A new checkpoint is an entry, so there is nothing to see before the log goes on. */
  private void awaitSigned(long sequence, Instant deadline) throws Exception {
    Instant patience = Instant.now().plus(UNTIL_SIGNED);
    while (true) {
      long end = store.state().sequence();
      if (prover.covers(sequence)) {
        return;
      }
      try {
        Await.on(store.await(end + 1), patience.isBefore(deadline) ? patience : deadline);
      } catch (TimeoutException _) {
        throw Failure.notReady(Reason.LAGGING, "no signed head of the log covers this entry yet");
      }
    }
  }
}
