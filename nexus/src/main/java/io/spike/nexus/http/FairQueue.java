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
 * Whose request this node works on next. A tenant that asks alone has as many in work as the node takes. While others ask, it has a few,
 * and its next ones wait for those to end: what they share, from processors to the next entry of the log, is then never full of one tenant.
 * Tenants that wait get their turns one after the other, whatever each has waiting. Thread-safe.
 */
final class FairQueue {

  /** Requests in work, of all tenants. */
  static final int MAX = 512;
  /** Requests in work of one tenant, while others ask. Fewer do not fill the log's entries, and each then costs all tenants more. */
  static final int SHARE = 32;
  /** Others ask for so long after their last request. */
  static final Duration MEMORY = Duration.ofSeconds(10);
  /** What takes longer waits for something itself, such as a leader, and must not keep others of its tenant that would not. */
  static final Duration LONG = Duration.ofSeconds(1);
  /** A tenant may have so many times as much under way as there is room left, so that there is always some for others. */
  private static final int OF_ROOM = 3;

  private final int room;
  private final LongSupplier clock;
  private final ReentrantLock lock = new ReentrantLock();
  /** All that follows is guarded by lock. Those that have requests under way, by name. */
  private final Map<String, Line> lines = new HashMap<>();
  /** Those that have requests waiting, the next first. */
  private final Deque<Line> next = new ArrayDeque<>();
  /** In the order begun. */
  private final SequencedSet<RunCondition> inWork = new LinkedHashSet<>();
  private int underWay;
  /** Who asked last, when, and when anybody else did. */
  private String last = "";
  private long lastAsked;
  private long otherAsked;

  /**
   * Nobody has asked yet.
   *
   * @param room for so many requests, in work and waiting
   * @param clock nanoseconds, as {@link System#nanoTime}
   */
  FairQueue(int room, LongSupplier clock) {
    this.room = room;
    this.clock = clock;
    this.lastAsked = clock.getAsLong() - MEMORY.toNanos();
    this.otherAsked = lastAsked;
  }

  /** One tenant. */
  private static final class Line {
    private final String tenant;
    private final Deque<RunCondition> waiting = new ArrayDeque<>();
    private int underWay;
    private int inWork;

    Line(String tenant) {
      this.tenant = tenant;
    }
  }

  /** That of one request; to be closed when it has been answered, or is given up. */
  final class RunCondition implements AutoCloseable {
    private final Line line;
    private final CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
    private long since;

    private RunCondition(Line line) {
      this.line = line;
    }

    /** Whether it has come. */
    boolean hasBegun() {
      return begun.isDone();
    }

    /**
     * Waits until it has come.
     *
     * @throws TimeoutException when the deadline passes first
     */
    void await(Instant deadline) throws Exception {
      while (!hasBegun()) {
        Instant look = Instant.now().plus(LONG);
        try {
          Await.on(begun, look.isBefore(deadline) ? look : deadline);
        } catch (TimeoutException e) {
          if (!look.isBefore(deadline)) {
            throw e;
          }
          // Nobody else may come to notice that those in work take long.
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
   * Puts a request of {@code tenant} in line, or has it begin at once.
   *
   * @param tenant its name; empty for all that are of none
   * @throws Failure where so many of the tenant wait that there would soon be no room for others
   */
  RunCondition ask(String tenant) throws Failure {
    lock.lock();
    try {
      Line line = lines.getOrDefault(tenant, new Line(tenant));
      if (line.underWay >= OF_ROOM * (room - underWay)) {
        throw Failure.of(ErrorCode.TENANT_RATE_REACHED,
            "this node has " + line.underWay + " requests of this tenant under way, and needs its room for others");
      }
      remember(tenant);
      lines.put(tenant, line);
      line.underWay++;
      underWay++;
      RunCondition turn = new RunCondition(line);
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
      otherAsked = lastAsked;
      last = tenant;
    }
    lastAsked = clock.getAsLong();
  }

  private void goOn() {
    lock.lock();
    try {
      advance();
    } finally {
      lock.unlock();
    }
  }

  /** Has all begin that may. */
  private void advance() {
    long now = clock.getAsLong();
    while (!inWork.isEmpty() && now - inWork.getFirst().since >= LONG.toNanos()) {
      leaveWork(inWork.getFirst());
    }
    for (int passed = 0; passed < next.size() && inWork.size() < MAX;) {
      Line line = next.remove();
      if (line.inWork < most(line, now)) {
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

  private int most(Line line, long now) {
    long others = line.tenant.equals(last) ? otherAsked : lastAsked;
    return now - others < MEMORY.toNanos() ? SHARE : MAX;
  }

  private void begin(RunCondition turn, long now) {
    turn.since = now;
    turn.line.inWork++;
    inWork.add(turn);
    turn.begun.complete(null);
  }

  /** Does nothing for one that has already left because it took long. */
  private void leaveWork(RunCondition turn) {
    if (inWork.remove(turn)) {
      turn.line.inWork--;
    }
  }
}
