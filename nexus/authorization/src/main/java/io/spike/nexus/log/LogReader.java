package io.spike.nexus.log;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.api.Position;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.PositionException.PositionError;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads of the replicated store at their requested consistency: linearizable, at least a given log position, or
 * local. A view is the snapshot of the applied log state that a read uses. Each read is authorized and served under the
 * same permissions, so new data is never returned under old permissions. Thread-safe.
 */
public final class LogReader {

  /** The tolerated clock skew: how far ahead a caller's "now" may be before it counts as the future. */
  private static final long MAX_CLOCK_SKEW_NANOS = Duration.ofSeconds(5).toNanos();

  private final EventStore store;
  private final Function<Instant, CompletableFuture<@Nullable Void>> readIndexBarrier;
  private final InstantSource clock;
  private final LongAdder quorumRounds = new LongAdder();
  private final BackupBarrier backupBarrier;

  /** A read operation on one view. */
  @FunctionalInterface
  public interface ReadOperation<T> {
    /** Exceptions propagate to the caller of {@link LogReader#read}. */
    T execute(ReadView view) throws Exception;
  }

  /**
   * Reads {@code store}.
   *
   * @param readIndexBarrier completes once the store is up to date, like {@link io.spike.raft.RaftNode#confirmRead}
   */
  public LogReader(EventStore store, Function<Instant, CompletableFuture<@Nullable Void>> readIndexBarrier,
      InstantSource clock) {
    this(store, readIndexBarrier, clock, BackupBarrier.NONE);
  }

  /** Creates a reader for a node that may have a continuous backup. */
  public LogReader(EventStore store, Function<Instant, CompletableFuture<@Nullable Void>> readIndexBarrier,
      InstantSource clock, BackupBarrier backupBarrier) {
    this.backupBarrier = backupBarrier;
    this.store = store;
    this.readIndexBarrier = readIndexBarrier;
    this.clock = clock;
  }

  /**
   * Waits until this node is as current as {@code call} requires, then reads.
   *
   * @param operation called again if permissions change meanwhile; its earlier result is then closed or wiped
   * @throws io.spike.raft.model.UnavailableException if the node does not catch up by the deadline
   * @throws PositionException if the state at the requested position does not exist, or not yet
   * @throws io.spike.nexus.access.DeniedException if access is denied on that view
   */
  public <T> Result<T> read(Call call, ReadOperation<T> operation) throws Exception {
    switch (call.mode().consistency()) {
      case Consistency.Linearizable _ -> catchUp(call.deadline());
      case Consistency.AtLeast(Position position) -> await(position, call.deadline());
      case Consistency.Local _ -> {
      }
    }
    // Reads use the latest stored records, so retry if permissions changed meanwhile.
    while (true) {
      LogState state = store.state();
      call.permissions().authorize(state);
      ReadView view = new ReadView(store, state, requestedPastState(state, call.mode()), call.mode().asOf());
      T found = operation.execute(view);
      if (store.policies().isUnchangedSince(state, call.permissions().access().resource())) {
        return new Result<>(found, view.position());
      }
      discard(found);
      call.audit().clearAllowedBy();
      // Permissions change only through a log entry.
      Await.on(store.log().await(state.sequence() + 1), call.deadline());
    }
  }

  /** The state with every acknowledged write, for work that no request authorizes. */
  public ReadView latest(Instant deadline) throws Exception {
    catchUpNow(deadline);
    return new ReadView(store, store.state(), null, null);
  }

  /** Wipes a discarded result, which may hold a secret. */
  private static void discard(@Nullable Object found) throws Exception {
    switch (found) {
      case Optional<?> some when some.isPresent() -> discard(some.get());
      case AutoCloseable holdsSecrets -> holdsSecrets.close();
      case byte[] plaintext -> Crypto.wipe(plaintext);
      case null, default -> {
      }
    }
  }

  /**
   * Waits until this node holds every write acknowledged anywhere before the {@linkplain RequestScope current request} arrived or, outside
   * a request, before this call.
   */
  public void catchUp(Instant deadline) throws Exception {
    if (!RequestScope.hasCaughtUp()) {
      catchUpNow(deadline);
    }
  }

  /** Like {@link #catchUp}, but always as of this call. For a request that has waited for a lock or for other work. */
  public void catchUpNow(Instant deadline) throws Exception {
    try {
      Await.on(readIndexBarrier.apply(deadline));
    } catch (UnavailableException e) {
      if (e.reason() != UnavailableException.Reason.NO_MAJORITY) {
        throw e;
      }
      // Retry once: all peer connections may be renewed at the same time. A partitioned leader fails the retry too.
      Await.on(readIndexBarrier.apply(deadline));
    }
    if (RequestScope.markCaughtUp()) {
      quorumRounds.increment();
    }
    // A role needs no policy, so many of an operator's requests are authorized only once, on a state that may be stale.
    Optional<Permissions> request = RequestScope.permissions();
    if (request.isPresent()) {
      request.get().requireNotBlocked();
    }
  }

  public BackupBarrier backupBarrier() {
    return backupBarrier;
  }

  /** How often requests have waited for a quorum round. */
  public long quorumRounds() {
    return quorumRounds.sum();
  }

  /**
   * Waits until this node has the entry at {@code position}.
   *
   * @throws PositionException if it belongs to another log or does not arrive in time
   */
  public void await(Position position, Instant deadline) throws Exception {
    long epoch = store.state().position().clusterEpoch();
    if (position.epoch() > epoch) {
      throw new PositionException(PositionError.AHEAD,
          "this node is in cluster epoch " + epoch + " and has not reached position " + position);
    }
    if (!isInCurrentHistory(store.state(), position)) {
      throw positionLost(position);
    }
    CompletableFuture<@Nullable Void> entryApplied = store.log().await(position.sequence());
    try {
      Await.on(entryApplied, deadline);
    } catch (TimeoutException _) {
      throw new PositionException(PositionError.AHEAD,
          "this node is at position " + store.state().position() + " and has not reached position " + position);
    } finally {
      // Drop abandoned waiters, because callers choose the positions.
      entryApplied.cancel(false);
    }
  }

  /** The store as of {@code position}, which {@code view} must include. */
  public PointInTimeView asOf(LogState view, Position position) throws PositionException {
    return stateAtPosition(view, position, true);
  }

  /** The store as of a point in time, which the confirmed {@code view} must include. */
  public PointInTimeView asOf(LogState view, AsOf moment) throws PositionException {
    return switch (moment) {
      case AsOf.At(Position position) -> asOf(view, position);
      case AsOf.When(Instant instant) -> stateAtTime(view, instant);
    };
  }

  private @Nullable PointInTimeView requestedPastState(LogState view, ReadMode mode) throws PositionException {
    return switch (mode.asOf()) {
      case null -> null;
      case AsOf.At(Position position) ->
        stateAtPosition(view, position, mode.consistency() instanceof Consistency.Linearizable);
      case AsOf.When(Instant instant) -> stateAtTime(view, instant);
    };
  }

  private PointInTimeView stateAtPosition(LogState view, Position position, boolean isCaughtUp)
      throws PositionException {
    if (!isInCurrentHistory(view, position)) {
      throw positionLost(position);
    }
    if (position.sequence() > view.sequence()) {
      // A node that has not confirmed with the quorum may lag.
      throw new PositionException(isCaughtUp ? PositionError.OUTSIDE : PositionError.AHEAD,
          "position " + position + " is after the latest position, " + view.position());
    }
    if (position.sequence() == 0) {
      throw new PositionException(PositionError.OUTSIDE, "position " + position + " is before the first entry");
    }
    return store.history().asOf(position.sequence());
  }

  private static boolean isInCurrentHistory(LogState view, Position position) {
    return view.cluster() != null && view.cluster().containsPosition(position.epoch(), position.sequence());
  }

  private PointInTimeView stateAtTime(LogState view, Instant instant) throws PositionException {
    long nanos = Clocks.nanos(instant);
    if (nanos > Math.max(view.logTime(), Clocks.nanos(clock)) + MAX_CLOCK_SKEW_NANOS) {
      throw new PositionException(PositionError.OUTSIDE, "time " + instant + " is in the future");
    }
    long sequence = store.history().sequenceAt(nanos, view);
    if (sequence == 0) {
      throw new PositionException(PositionError.OUTSIDE, "time " + instant + " is before the first entry");
    }
    return store.history().asOf(sequence);
  }

  private static PositionException positionLost(Position position) {
    return new PositionException(PositionError.LOST,
        "position " + position + " belongs to a different log, or was lost in a restore or quorum recovery");
  }
}
