package io.spike.chaos.workload;

import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Result;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Sends the workloads' requests, and records each with its result in the fault test's history. Thread-safe. */
final class RequestSender {

  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BACKOFF = Duration.ofMillis(200);
  /** Every so many retryable writes, the client behaves as if the first response had been lost. */
  private static final int LOST_RESPONSE_INTERVAL = 4;
  private static final int INTERNAL_ERROR = 500;

  @FunctionalInterface
  interface Attempt {
    Response send(Server node) throws InterruptedException;
  }

  private final Cluster cluster;
  private final Recorder recorder;
  private final SecretCalls secrets;
  private final RequestPacer pacer;
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong retryableWriteCount = new AtomicLong();
  private volatile boolean retrying = true;

  RequestSender(Cluster cluster, Recorder recorder, SecretCalls secrets, RequestPacer pacer) {
    this.pacer = pacer;
    this.cluster = cluster;
    this.recorder = recorder;
    this.secrets = secrets;
  }

  Cluster cluster() {
    return cluster;
  }

  SecretCalls secretCalls() {
    return secrets;
  }

  RequestPacer pacer() {
    return pacer;
  }

  /** From now on, a write ends with its current attempt, and no response is treated as lost. */
  void stopRetrying() {
    retrying = false;
  }

  String newId() {
    return "r" + ids.incrementAndGet();
  }

  Request newRequest(Workload workload, Action action, Api api, String key) {
    String id = newId();
    return new Request(workload, action, api, key, id, 0,
        action.createsVersion() ? Map.of(Request.REQUEST_ID_FIELD, id) : Map.of());
  }

  /** Sends a request on the secret {@code request.key()}. Vault's clients have no request IDs, so they do not retry. */
  Operation send(Client client, int node, Request request) throws InterruptedException {
    Call call = secrets.toHttpCall(request, request.key());
    return request.api() == Api.VAULT || request.action() == Action.READ || request.action() == Action.LIST
        ? sendOnce(client, cluster.node(node), request, call)
        : sendWithRetries(client, node, request, call);
  }

  Operation sendOnce(Client client, Server node, Request request, Call call) throws InterruptedException {
    return sendOnce(node, request, _ -> client.send(node.apiUri(), call.withRequestId(request.id())));
  }

  Operation sendOnce(Server node, Request request, Attempt attempt) throws InterruptedException {
    long start = recorder.elapsedNanos();
    return record(start, node, request, secrets.toResult(request, cluster.traffic().send(() -> attempt.send(node))));
  }

  /** Retries a write with the same request ID on one node after another, as the CLI and the Java client do. */
  Operation sendWithRetries(Client client, int firstNode, Request request, Call call) throws InterruptedException {
    long start = recorder.elapsedNanos();
    // Only a repeated put shows as a duplicate version, and a short run has few.
    boolean loseResponse = request.action() == Action.PUT
        || retryableWriteCount.incrementAndGet() % LOST_RESPONSE_INTERVAL == 0;
    boolean mayTakeEffect = false;
    for (int attempt = 0;; attempt++) {
      Server node = cluster.node(firstNode + attempt);
      Result result = secrets.toResult(request,
          cluster.traffic().send(() -> client.send(node.apiUri(), call.withRequestId(request.id()))));
      Outcome outcome = result.outcome();
      if (outcome == Outcome.OK && loseResponse && attempt == 0 && retrying) {
        mayTakeEffect = true;
        continue;
      }
      // An earlier attempt may still be in flight. Only a failed check-and-set can never succeed later.
      if (outcome == Outcome.OK
          || (outcome == Outcome.REJECTED && (!mayTakeEffect || request.action() == Action.CAS))) {
        return record(start, node, request, result);
      }
      mayTakeEffect |= outcome == Outcome.UNKNOWN;
      // A retry would hide an internal error from the checkers.
      if (outcome == Outcome.REJECTED || result.status() == INTERNAL_ERROR || !retrying
          || recorder.elapsedNanos() - start > RETRY_TIMEOUT.toNanos()) {
        return record(start, node, request,
            Result.failure(mayTakeEffect ? Outcome.UNKNOWN : outcome, result.status(), result.error()));
      }
      Thread.sleep(BACKOFF);
    }
  }

  private Operation record(long start, Server node, Request request, Result result) {
    Operation operation = new Operation(start, recorder.elapsedNanos(), node.name(), request, result);
    recorder.add(operation);
    return operation;
  }
}
