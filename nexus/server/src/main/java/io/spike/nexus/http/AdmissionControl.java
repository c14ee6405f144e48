package io.spike.nexus.http;

import io.spike.api.Limits;
import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.store.memory.MemoryBudget;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Admission control, so that callers, authenticated or not, cannot exhaust memory. Limits the number of requests and
 * the total size of large bodies and responses. Small bodies are not counted, so slow large ones cannot block them.
 * Thread-safe.
 */
final class AdmissionControl {

  /** The maximum requests in flight, including those waiting for a thread. */
  static final int MAX_REQUESTS = 4096;
  private static final int MAX_SMALL_BODY = 64 * 1024;
  private static final int MAX_LARGE_BODY_BYTES = 64 * 1024 * 1024;
  private static final int MAX_LARGE_RESPONSE_BYTES = 256 * 1024 * 1024;

  private final Semaphore requestSlots = new Semaphore(MAX_REQUESTS);
  /** Bodies and responses up to this size are not counted, bytes. */
  private final long maxSmallBodyBytes;
  /** The byte budget for large bodies. A body of unknown length counts as the maximum size. */
  private final Semaphore largeBodyBudget;
  private final int maxLargeBodyBytes;
  private final long maxResponseBytes;
  private final AtomicLong responseBytes = new AtomicLong();

  AdmissionControl(MemoryBudget memory) {
    maxSmallBodyBytes = memory.heapShare((long) MAX_SMALL_BODY * MAX_REQUESTS) / MAX_REQUESTS;
    maxLargeBodyBytes = (int) memory.heapShare(MAX_LARGE_BODY_BYTES);
    largeBodyBudget = new Semaphore(maxLargeBodyBytes);
    maxResponseBytes = 2 * memory.heapShare(MAX_LARGE_RESPONSE_BYTES / 2);
  }

  /** An admitted request. Close it after the response, and again if the request fails later. */
  final class Ticket implements AutoCloseable {
    private final int reservedBodyBytes;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean hasResponse = new AtomicBoolean();
    private volatile long reservedResponseBytes;

    private Ticket(int reservedBodyBytes) {
      this.reservedBodyBytes = reservedBodyBytes;
    }

    /**
     * Accounts for a response, which stays in memory until the client has read it. One response may exceed the limit, so that none is
     * too large to be sent.
     */
    void admitResponse(long length) throws Failure {
      // A batch accounts for its own response, of which only the reads may be dropped.
      if (hasResponse.getAndSet(true) || length <= maxSmallBodyBytes) {
        return;
      }
      if (responseBytes.getAndAdd(length) >= maxResponseBytes) {
        responseBytes.addAndGet(-length);
        throw overloaded("this node is sending too many large responses; the limit is " + (maxResponseBytes >> 20)
            + " MiB at once; retry, or use another node");
      }
      reservedResponseBytes = length;
    }

    @Override
    public void close() {
      if (!closed.getAndSet(true)) {
        largeBodyBudget.release(reservedBodyBytes);
        responseBytes.addAndGet(-reservedResponseBytes);
        requestSlots.release();
      }
    }
  }

  /** Admits a request or rejects it immediately; {@code length} is that of the body, negative if unknown. */
  Ticket admit(long length) throws Failure {
    if (!requestSlots.tryAcquire()) {
      throw overloaded(
          "this node has too many requests in progress; the limit is " + MAX_REQUESTS + "; retry, or use another node");
    }
    long declaredBytes = length < 0 ? Limits.MAX_BODY_BYTES : Math.min(length, Limits.MAX_BODY_BYTES);
    int reservedBodyBytes = declaredBytes <= maxSmallBodyBytes ? 0 : (int) declaredBytes;
    if (!largeBodyBudget.tryAcquire(reservedBodyBytes)) {
      requestSlots.release();
      throw overloaded("this node is receiving too many large requests; the limit is " + (maxLargeBodyBytes >> 20)
          + " MiB at once; retry, or use another node");
    }
    return new Ticket(reservedBodyBytes);
  }

  private static Failure overloaded(String message) {
    return Failure.notReady(Reason.OVERLOADED, message);
  }
}
