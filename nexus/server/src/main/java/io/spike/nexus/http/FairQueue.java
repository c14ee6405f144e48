package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules requests fairly across tenants. A tenant that is active alone may use the node's full concurrency. While
 * others are active, it runs only a few requests at a time and queues the rest, so it cannot monopolize processors or
 * the next log entry. Waiting tenants are served round-robin, regardless of queue length. Thread-safe.
 */
final class FairQueue {

  /** The maximum running requests across all tenants. */
  static final int MAX_RUNNING = 512;
  /**
   * The maximum running requests of one tenant while others are active. Fewer would underfill log entries and raise the
   * cost for all tenants.
   */
  static final int MAX_RUNNING_PER_TENANT = 32;
  /** How long a tenant counts as active after its last request. */
  static final Duration ACTIVITY_WINDOW = Duration.ofSeconds(10);
  /**
   * A request that runs longer is probably blocked, for example on a leader, and must not delay its tenant's other
   * requests.
   */
  static final Duration SLOW_REQUEST_THRESHOLD = Duration.ofSeconds(1);
  /**
   * A tenant's requests in flight may be at most this multiple of the remaining capacity, which leaves room for others.
   */
  private static final int FREE_CAPACITY_FACTOR = 3;

  private final int capacity;
  private final LongSupplier clock;
  private final ReentrantLock lock = new ReentrantLock();
  /** Tenants with requests in flight, by name. This and the following fields are guarded by lock. */
  private final Map<String, TenantQueue> queuesByTenant = new HashMap<>();
  /** Tenants with waiting requests, in the order to serve. */
  private final Deque<TenantQueue> roundRobin = new ArrayDeque<>();
  /** Running requests, oldest first. */
  private final SequencedSet<Ticket> running = new LinkedHashSet<>();
  private int inFlight;
  /** The last active tenant, when it was active, and when any other tenant was. */
  private String lastActiveTenant = "";
  private long lastRequestTime;
  private long otherRequestTime;

  /**
   * @param capacity the maximum number of running and waiting requests
   * @param clock nanoseconds, like {@link System#nanoTime}
   */
  FairQueue(int capacity, LongSupplier clock) {
    this.capacity = capacity;
    this.clock = clock;
    this.lastRequestTime = clock.getAsLong() - ACTIVITY_WINDOW.toNanos();
    this.otherRequestTime = lastRequestTime;
  }

  /** One tenant's queue. */
  private static final class TenantQueue {
    private final String tenant;
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private int inFlight;
    private int running;

    TenantQueue(String tenant) {
      this.tenant = tenant;
    }
  }

  /** One request's place in the queue. Close it when the request completes or is abandoned. */
  final class Ticket implements AutoCloseable {
    private final TenantQueue tenantQueue;
    private final CompletableFuture<@Nullable Void> started = new CompletableFuture<>();
    private long startNanos;

    private Ticket(TenantQueue tenantQueue) {
      this.tenantQueue = tenantQueue;
    }

    boolean hasStarted() {
      return started.isDone();
    }

    /** Waits until the request may run; throws {@link TimeoutException} if the deadline passes first. */
    void await(Instant deadline) throws Exception {
      while (!hasStarted()) {
        Instant nextCheck = Instant.now().plus(SLOW_REQUEST_THRESHOLD);
        try {
          Await.on(started, nextCheck.isBefore(deadline) ? nextCheck : deadline);
        } catch (TimeoutException e) {
          if (!nextCheck.isBefore(deadline)) {
            throw e;
          }
          // No other thread may come along to notice that the running requests are slow.
          startEligibleWithLock();
        }
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (hasStarted()) {
          removeFromRunning(this);
        } else if (tenantQueue.waiting.remove(this) && tenantQueue.waiting.isEmpty()) {
          roundRobin.remove(tenantQueue);
        }
        inFlight--;
        if (--tenantQueue.inFlight == 0) {
          queuesByTenant.remove(tenantQueue.tenant);
        }
        startEligible();
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Queues a request of {@code tenant}, or starts it immediately.
   *
   * @param tenant the tenant's name; empty for requests without one
   * @throws Failure if the tenant has so many waiting that it would crowd out others
   */
  Ticket enqueue(String tenant) throws Failure {
    lock.lock();
    try {
      TenantQueue tenantQueue = queuesByTenant.getOrDefault(tenant, new TenantQueue(tenant));
      if (tenantQueue.inFlight >= FREE_CAPACITY_FACTOR * (capacity - inFlight)) {
        throw Failure.of(ErrorCode.TENANT_RATE_REACHED,
            "too many concurrent requests: this tenant already has " + tenantQueue.inFlight
                + " in progress on this node; retry later");
      }
      recordActivity(tenant);
      queuesByTenant.put(tenant, tenantQueue);
      tenantQueue.inFlight++;
      inFlight++;
      Ticket ticket = new Ticket(tenantQueue);
      if (tenantQueue.waiting.isEmpty()) {
        roundRobin.add(tenantQueue);
      }
      tenantQueue.waiting.add(ticket);
      startEligible();
      return ticket;
    } finally {
      lock.unlock();
    }
  }

  private void recordActivity(String tenant) {
    if (!tenant.equals(lastActiveTenant)) {
      otherRequestTime = lastRequestTime;
      lastActiveTenant = tenant;
    }
    lastRequestTime = clock.getAsLong();
  }

  private void startEligibleWithLock() {
    lock.lock();
    try {
      startEligible();
    } finally {
      lock.unlock();
    }
  }

  /** Starts all requests that may run. */
  private void startEligible() {
    long now = clock.getAsLong();
    while (!running.isEmpty() && now - running.getFirst().startNanos >= SLOW_REQUEST_THRESHOLD.toNanos()) {
      removeFromRunning(running.getFirst());
    }
    for (int skippedTenants = 0; skippedTenants < roundRobin.size() && running.size() < MAX_RUNNING;) {
      TenantQueue tenantQueue = roundRobin.remove();
      if (tenantQueue.running < runningLimit(tenantQueue, now)) {
        start(tenantQueue.waiting.remove(), now);
        skippedTenants = 0;
      } else {
        skippedTenants++;
      }
      if (!tenantQueue.waiting.isEmpty()) {
        roundRobin.add(tenantQueue);
      }
    }
  }

  private int runningLimit(TenantQueue tenantQueue, long now) {
    long otherTenantRequestTime = tenantQueue.tenant.equals(lastActiveTenant) ? otherRequestTime : lastRequestTime;
    return now - otherTenantRequestTime < ACTIVITY_WINDOW.toNanos() ? MAX_RUNNING_PER_TENANT : MAX_RUNNING;
  }

  private void start(Ticket ticket, long now) {
    ticket.startNanos = now;
    ticket.tenantQueue.running++;
    running.add(ticket);
    ticket.started.complete(null);
  }

  /** Does nothing for a request already removed for running too long. */
  private void removeFromRunning(Ticket ticket) {
    if (running.remove(ticket)) {
      ticket.tenantQueue.running--;
    }
  }
}
