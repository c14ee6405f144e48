package io.spike.nexus.log;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.api.Position;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.PositionException.Why;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.Past;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads, as current as they ask to be, judged and answered on one state of rights: never old rights with new data.
 * Thread-safe.
 */
public final class Reader {

  /** How far a caller's clock may be ahead of this node's for its now not to be called the future. */
  private static final long CLOCK_DIFFERENCE = Duration.ofSeconds(5).toNanos();

  private final EventStore store;
  private final Function<Instant, CompletableFuture<@Nullable Void>> confirmation;
  private final InstantSource clock;

  /** Looks something up. */
  @FunctionalInterface
  public interface Reading<T> {
    /** Throws what the caller of {@link Reader#read} shall see. */
    T on(ReadView view) throws Exception;
  }

  /**
   * Reads {@code store}.
   *
   * @param confirmation completes once the store is current, as {@link io.spike.raft.RaftNode#confirmRead} does
   */
  public Reader(EventStore store, Function<Instant, CompletableFuture<@Nullable Void>> confirmation,
      InstantSource clock) {
    this.store = store;
    this.confirmation = confirmation;
    this.clock = clock;
  }

  /**
   * Waits until this node is as current as {@code call} asks, then reads.
   *
   * @param reading may be asked again, where rights change meanwhile; what it gave before is closed or wiped then
   * @throws io.spike.raft.model.UnavailableException when that cannot be had by the deadline
   * @throws PositionException when there is no state as of what {@code call} asks for, or none yet
   * @throws io.spike.nexus.access.DeniedException when the view denies it
   */
  public <T> Result<T> read(Call call, Reading<T> reading) throws Exception {
    switch (call.mode().consistency()) {
      case Consistency.Linearizable _ -> confirm(call.deadline());
      case Consistency.AtLeast(Position position) -> await(position, call.deadline());
      case Consistency.Local _ -> {
      }
    }
    // Reading goes to the newest heads, so rights must not have changed meanwhile.
    while (true) {
      LogState state = store.state();
      call.rights().on(state);
      ReadView view = new ReadView(store, state, past(state, call.mode()));
      T found = reading.on(view);
      if (store.rightsAreThoseOf(state, call.rights().access().resource())) {
        return new Result<>(found, view.position());
      }
      discard(found);
      call.beginsAnew();
      // Rights change by an entry.
      Await.on(store.await(state.sequence() + 1), call.deadline());
    }
  }

  /** It may hold a secret, which nobody will wipe. */
  private static void discard(@Nullable Object found) throws Exception {
    switch (found) {
      case Optional<?> some when some.isPresent() -> discard(some.get());
      case AutoCloseable holdsSecrets -> holdsSecrets.close();
      case byte[] plaintext -> Crypto.wipe(plaintext);
      case null, default -> {
      }
    }
  }

  /** Waits until this node holds every write acknowledged anywhere before this call. */
  public void confirm(Instant deadline) throws Exception {
    try {
      Await.on(confirmation.apply(deadline));
    } catch (UnavailableException e) {
      if (e.reason() != UnavailableException.Reason.NO_MAJORITY) {
        throw e;
      }
      // Connections between nodes may all be renewed at once; a leader that is cut off fails the second round too.
      Await.on(confirmation.apply(deadline));
    }
  }

  /**
   * Waits until this node holds the entry at {@code position}.
   *
   * @throws PositionException when that is of another log, or did not come in time
   */
  public void await(Position position, Instant deadline) throws Exception {
    long epoch = store.state().position().clusterEpoch();
    if (position.epoch() > epoch) {
      throw new PositionException(Why.AHEAD, "this node is in cluster epoch " + epoch + ", before " + position);
    }
    if (!isKept(store.state(), position)) {
      throw lost(position);
    }
    CompletableFuture<@Nullable Void> held = store.await(position.sequence());
    try {
      Await.on(held, deadline);
    } catch (TimeoutException _) {
      throw new PositionException(Why.AHEAD,
          "this node stands at " + store.state().position() + ", before " + position);
    } finally {
      // Whoever gave up is forgotten: positions come from callers.
      held.cancel(false);
    }
  }

  /** The store as of {@code position}, which {@code view} holds. */
  public Past asOf(LogState view, Position position) throws PositionException {
    return at(view, position, true);
  }

  /** The store as of a moment, which {@code view}, one that is confirmed, holds. */
  public Past asOf(LogState view, AsOf moment) throws PositionException {
    return switch (moment) {
      case AsOf.At(Position position) -> asOf(view, position);
      case AsOf.When(Instant instant) -> when(view, instant);
    };
  }

  private @Nullable Past past(LogState view, ReadMode mode) throws PositionException {
    return switch (mode.asOf()) {
      case null -> null;
      case AsOf.At(Position position) -> at(view, position, mode.consistency() instanceof Consistency.Linearizable);
      case AsOf.When(Instant instant) -> when(view, instant);
    };
  }

  private Past at(LogState view, Position position, boolean newest) throws PositionException {
    if (!isKept(view, position)) {
      throw lost(position);
    }
    if (position.sequence() > view.sequence()) {
      // A node that did not ask the others may lag.
      throw new PositionException(newest ? Why.OUTSIDE : Why.AHEAD,
          "position " + position + " is behind the newest, " + view.position());
    }
    if (position.sequence() == 0) {
      throw new PositionException(Why.OUTSIDE, "position " + position + " is before the first entry");
    }
    return store.asOf(position.sequence());
  }

  private static boolean isKept(LogState view, Position position) {
    return view.cluster() != null && view.cluster().keeps(position.epoch(), position.sequence());
  }

  private Past when(LogState view, Instant instant) throws PositionException {
    long nanos = Clocks.nanos(instant);
    if (nanos > Math.max(view.logTime(), Clocks.nanos(clock)) + CLOCK_DIFFERENCE) {
      throw new PositionException(Why.OUTSIDE, "instant " + instant + " is in the future");
    }
    long sequence = store.sequenceAt(nanos, view);
    if (sequence == 0) {
      throw new PositionException(Why.OUTSIDE, "instant " + instant + " is before the first entry");
    }
    return store.asOf(sequence);
  }

  private static PositionException lost(Position position) {
    return new PositionException(Why.LOST,
        "position " + position + " is not of this log, or came behind what was kept of it");
  }
}
