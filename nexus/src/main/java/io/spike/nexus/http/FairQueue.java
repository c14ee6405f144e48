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
  static final int MAX = 512;
  /**
   * The maximum running requests of one tenant while others are active. Fewer would underfill log entries and raise the
   * cost for all tenants.
   */
  static final int SHARE = 32;
  /** How long a tenant counts as active after its last request. */
  static final Duration MEMORY = Duration.ofSeconds(10);
  /**
   * A request that runs longer is probably blocked, for example on a leader, and must not delay its tenant's other
   * requests.
   */
  static final Duration LONG = Duration.ofSeconds(1);
  /**
   * A tenant's requests in flight may be at most this multiple of the remaining capacity, which leaves room for others.
   */
  private static final int OF_ROOM = 3;

  private final int room;
  private final LongSupplier clock;
  private final ReentrantLock lock = new ReentrantLock();
  /** Tenants with requests in flight, by name. This and the following fields are guarded by lock. */
  private final Map<String, Line> lines = new HashMap<>();
  /** Tenants with waiting requests, in the order to serve. */
  private final Deque<Line> next = new ArrayDeque<>();
  /** Running requests, oldest first. */
  private final SequencedSet<Ticket> inWork = new LinkedHashSet<>();
  private int underWay;
  /** The last active tenant, when it was active, and when any other tenant was. */
  private String last = "";
  private long lastRequestTime;
  private long otherRequestTime;

  /**
   * @param room the maximum number of running and waiting requests
   * @param clock nanoseconds, like {@link System#nanoTime}
   */
  FairQueue(int room, LongSupplier clock) {
    this.room = room;
    this.clock = clock;
    this.lastRequestTime = clock.getAsLong() - MEMORY.toNanos();
    this.otherRequestTime = lastRequestTime;
  }

  /** One tenant's queue. */
  private static final class Line {
    private final String tenant;
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private int underWay;
    private int inWork;

    Line(String tenant) {
      this.tenant = tenant;
    }
  }

  /** One request's place in the queue. Close it when the request completes or is abandoned. */
  final class Ticket implements AutoCloseable {
    private final Line line;
    private final CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
    private long since;

    private Ticket(Line line) {
      this.line = line;
    }

    boolean hasBegun() {
      return begun.isDone();
    }

    /** Waits until the request may run; throws {@link TimeoutException} if the deadline passes first. */
    void await(Instant deadline) throws Exception {
      while (!hasBegun()) {
        Instant look = Instant.now().plus(LONG);
        try {
          Await.on(begun, look.isBefore(deadline) ? look : deadline);
        } catch (TimeoutException e) {
          if (!look.isBefore(deadline)) {
            throw e;
          }
          // No other thread may come along to notice that the running requests are slow.
          goOn();
        }
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (hasBegun()) {
          leaveWork(this);
        } else if (line.waiting.remove(this) && line.waiting.isEmpty()) {
          next.remove(line);
        }
        underWay--;
        if (--line.underWay == 0) {
          lines.remove(line.tenant);
        }
        advance();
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
      Line line = lines.getOrDefault(tenant, new Line(tenant));
      if (line.underWay >= OF_ROOM * (room - underWay)) {
        throw Failure.of(ErrorCode.TENANT_RATE_REACHED,
            "too many concurrent requests: this tenant already has " + line.underWay
                + " in progress on this node; retry later");
      }
      remember(tenant);
      lines.put(tenant, line);
      line.underWay++;
      underWay++;
      Ticket turn = new Ticket(line);
      if (line.waiting.isEmpty()) {
        next.add(line);
      }
      line.waiting.add(turn);
      advance();
      return turn;
    } finally {
      lock.unlock();
    }
  }

  private void remember(String tenant) {
    if (!tenant.equals(last)) {
      otherRequestTime = lastRequestTime;
      last = tenant;
    }
    lastRequestTime = clock.getAsLong();
  }

  private void goOn() {
    lock.lock();
    try {
      advance();
    } finally {
      lock.unlock();
    }
  }

  /** Starts all requests that may run. */
  private void advance() {
    long now = clock.getAsLong();
    while (!inWork.isEmpty() && now - inWork.getFirst().since >= LONG.toNanos()) {
      leaveWork(inWork.getFirst());
    }
    for (int passed = 0; passed < next.size() && inWork.size() < MAX;) {
      Line line = next.remove();
      if (line.inWork < max(line, now)) {
        begin(line.waiting.remove(), now);
        passed = 0;
      } else {
        passed++;
      }
      if (!line.waiting.isEmpty()) {
        next.add(line);
      }
    }
  }

  private int max(Line line, long now) {
    long others = line.tenant.equals(last) ? otherRequestTime : lastRequestTime;
    return now - others < MEMORY.toNanos() ? SHARE : MAX;
  }

  private void begin(Ticket turn, long now) {
    turn.since = now;
    turn.line.inWork++;
    inWork.add(turn);
    turn.begun.complete(null);
  }

  /** Does nothing for a request already removed for running too long. */
  private void leaveWork(Ticket turn) {
    if (inWork.remove(turn)) {
      turn.line.inWork--;
    }
  }
}
