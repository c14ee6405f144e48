package io.spike.identity.dev;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One open stream of the development Workload API. Sends the caller's SVIDs or bundles immediately, at half of each
 * SVID lifetime and on every change. Runs entirely on the authority's thread, because an observer is not thread-safe.
 */
final class PushedStream<T> {

  private static final Logger LOG = LoggerFactory.getLogger(PushedStream.class);

  private final DevAuthority authority;
  private final ServerCallStreamObserver<T> observer;
  private final Supplier<T> state;
  private @Nullable Future<?> renewal;
  private boolean stalled;
  private boolean ended;

  /** {@code state} builds each message, and throws {@link StatusRuntimeException} if the caller has no identity. */
  PushedStream(DevAuthority authority, ServerCallStreamObserver<T> observer, Supplier<T> state) {
    this.authority = authority;
    this.observer = observer;
    this.state = state;
  }

  void push() {
    runOnScheduler(this::pushNow);
  }

  void stall(boolean on) {
    runOnScheduler(() -> {
      stalled = on;
      if (!on) {
        pushNow();
      }
    });
  }

  void end(Status status) {
    runOnScheduler(() -> endNow(status));
  }

  void onCancelled() {
    runOnScheduler(() -> {
      ended = true;
      stopRenewal();
    });
  }

  private void runOnScheduler(Runnable task) {
    try {
      authority.scheduler().execute(task);
    } catch (RejectedExecutionException e) {
      throw new IllegalStateException("the development CA is closed", e);
    }
  }

  private void pushNow() {
    if (ended || stalled) {
      return;
    }
    stopRenewal();
    try {
      observer.onNext(state.get());
      renewal = authority.scheduleAtHalfLife(this::pushNow);
    } catch (StatusRuntimeException e) {
      endNow(e.getStatus());
    } catch (RuntimeException e) {
      LOG.error("a stream of the development Workload API failed", e);
      endNow(Status.INTERNAL.withDescription("the development Workload API failed"));
    }
  }

  private void endNow(Status status) {
    if (!ended) {
      ended = true;
      stopRenewal();
      observer.onError(status.asRuntimeException());
    }
  }

  private void stopRenewal() {
    if (renewal != null) {
      renewal.cancel(false);
      renewal = null;
    }
  }
}
