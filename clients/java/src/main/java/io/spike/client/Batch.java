package io.spike.client;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.api.Consistency;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Limits;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.client.AttemptFailure.RetryDecision;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/** Combines the calls of concurrent tasks: once each task waits for a call or has ended, those calls are sent together. Thread-safe. */
final class Batch {

  private static final int OK = 200;
  /** Base64 and the headers must fit into the server's limit too. */
  private static final int MAX_BYTES = Limits.MAX_BODY_BYTES / 2;
  private static final int MAX_ITEM_BYTES = MAX_BYTES / 8;
  /** Calls that go alone are large, or meet a busy server. */
  private static final int MAX_CALLS_ALONE = 8;

  /** The response to one request of a batch, and whether an earlier attempt of that batch may have taken effect. */
  private record Carried(URI address, BatchResponse.Item response, boolean outcomeUnknown) {}

  /** @param result empty if the call must be sent alone */
  private record Waiting(BatchRequest.Item item, CallOptions options,
      CompletableFuture<Optional<Carried>> result) {}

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
    Optional<Carried> carried = Optional.empty();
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
    return carried.isPresent() ? complete(operation, options, carried.get()) : callAlone(operation, options, false);
  }

  /** @param options with the ID that the call had in the batch */
  private RetryingCaller.Response complete(Operation operation, CallOptions options, Carried carried) {
    BatchResponse.Item item = carried.response;
    if (item.status() == OK)
      return new RetryingCaller.Response(item.body(),
          caller.learnPosition(item.headers().getOrDefault(Headers.POSITION, "")));
    Map<String, List<String>> headers = new HashMap<>();
    item.headers().forEach((name, value) -> headers.put(name, List.of(value)));
    AttemptFailure failure = AttemptFailures.errorResponse(carried.address, (int) item.status(),
        HttpHeaders.of(headers, (name, value) -> true), item.body());
    boolean outcomeUnknown = carried.outcomeUnknown || failure.retryDecision() == RetryDecision.UNKNOWN;
    if (failure.retryDecision() == RetryDecision.FINAL && !failure.isInvalidToken()
        && failure.code() != ErrorCode.TENANT_RATE_REACHED)
      throw caller.newCall(operation, options).resume(outcomeUnknown).toException(failure);
    return callAlone(operation, options, outcomeUnknown);
  }

  private RetryingCaller.Response callAlone(Operation operation, CallOptions options, boolean outcomeUnknown) {
    alone.acquireUninterruptibly();
    try {
      return caller.newCall(operation, options).resume(outcomeUnknown).send();
    } finally {
      alone.release();
    }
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
        List<Carried> responses = exchange(calls);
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

  /** Returns the responses in order. */
  private List<Carried> exchange(List<Waiting> calls) {
    byte[] request = SecretEndpoints.BATCH.requestCodec()
        .encode(new BatchRequest(calls.stream().map(Waiting::item).toList()));
    RetryingCaller.Call call = caller.newCall(new Operation(SecretEndpoints.BATCH, request),
        new CallOptions(null, calls.getFirst().options.deadline(), Consistency.LINEARIZABLE, null));
    byte[] body = {};
    try {
      body = call.send().body();
      return SecretEndpoints.BATCH.responseCodec().decode(body).responses().stream()
          .map(item -> new Carried(call.lastAddress(), item, call.isOutcomeUnknown())).toList();
    } catch (BadMessageException e) {
      throw call.toException(new AttemptFailure(call.lastAddress(), "sent an invalid response: " + e.getMessage(), OK,
          ErrorCode.GEN_GENERAL_FAILURE, null, RetryDecision.UNKNOWN, e));
    } finally {
      Arrays.fill(request, (byte) 0);
      Arrays.fill(body, (byte) 0);
    }
  }
}
