package io.spike.client;

import io.spike.api.BatchRequest;
import io.spike.api.Limits;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/** Combines the calls of concurrent tasks: once each task waits for a call or has ended, those calls are sent together. Thread-safe. */
final class Batch {

  /** Base64 and the headers must fit into the server's limit too. */
  private static final int MAX_BYTES = Limits.MAX_BODY_BYTES / 2;
  private static final int MAX_ITEM_BYTES = MAX_BYTES / 8;
  /** Calls that go alone are large, or meet a busy server. */
  private static final int MAX_CALLS_ALONE = 8;

  /** @param result empty if the call must be sent alone */
  private record Waiting(BatchRequest.Item item, CallOptions options,
      CompletableFuture<Optional<RetryingCaller.Carried>> result) {}

  private final RetryingCaller caller;
  private final Semaphore alone = new Semaphore(MAX_CALLS_ALONE);
  private final ReentrantLock lock = new ReentrantLock();
  /** This and the next are guarded by the lock. */
  private final List<Waiting> waiting = new ArrayList<>();
  private int tasks;

  Batch(RetryingCaller caller, int tasks) {
    this.caller = caller;
    this.tasks = tasks;
  }

  RetryingCaller.Response call(Operation operation, CallOptions given) {
    String id = Objects.requireNonNullElseGet(given.requestId(), caller::newRequestId);
    CallOptions options = given.withRequestId(id);
    byte[] body = operation.body();
    Optional<RetryingCaller.Carried> carried = Optional.empty();
    if (body != null && body.length <= MAX_ITEM_BYTES && SecretEndpoints.isBatched(operation.target())) {
      Waiting call = new Waiting(new BatchRequest.Item(operation.target(), options.headers(id), body), options,
          new CompletableFuture<>());
      sendIfAllWait(() -> waiting.add(call));
      try {
        carried = call.result.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }
    return carried.isPresent()
        ? caller.complete(operation, options, carried.get(), alone)
        : caller.callAlone(operation, options, false, alone);
  }

  void endTask() {
    sendIfAllWait(() -> tasks--);
  }

  private void sendIfAllWait(Runnable change) {
    List<Waiting> calls;
    lock.lock();
    try {
      change.run();
      if (waiting.size() < tasks)
        return;
      calls = List.copyOf(waiting);
      waiting.clear();
    } finally {
      lock.unlock();
    }
    for (int from = 0, to = 0; from < calls.size(); from = to) {
      for (int bytes = 0; to < calls.size() && bytes + calls.get(to).item.body().length <= MAX_BYTES; to++) {
        bytes += calls.get(to).item.body().length;
      }
      send(calls.subList(from, to));
    }
  }

  private void send(List<Waiting> calls) {
    try {
      if (calls.size() > 1) {
        List<RetryingCaller.Carried> responses = caller
            .callBatch(new BatchRequest(calls.stream().map(Waiting::item).toList()), calls.getFirst().options);
        for (int i = 0; i < calls.size(); i++) {
          calls.get(i).result.complete(Optional.of(responses.get(i)));
        }
      }
    } catch (RuntimeException | Error e) {
      // A proxy may accept each request, but not all of them in one body.
      boolean isRejected = e instanceof SpikeException failure && failure.kind() == SpikeException.Kind.INVALID
          && !failure.outcomeUnknown();
      if (!isRejected)
        calls.forEach(call -> call.result.completeExceptionally(e));
    }
    calls.forEach(call -> call.result.complete(Optional.empty()));
  }
}
