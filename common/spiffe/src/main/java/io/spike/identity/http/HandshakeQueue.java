package io.spike.identity.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.thread.Invocable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of TLS handshakes. A handshake costs as much as several requests, so a crowd of connecting clients
 * would otherwise delay the requests of those that are connected.
 *
 * <p>Some workers are platform threads, which requests cannot starve. The others are virtual threads that go behind the
 * waiting requests after each step, and so mostly use idle processors. While many steps wait, the listener accepts no
 * connections, and the kernel's listen queue holds them. Only steps with input count, and none waits for the network:
 * a limit on open handshakes would let silent clients lock out all others. Thread-safe.
 */
final class HandshakeQueue extends AbstractLifeCycle {

  /** Enough to keep the workers busy while the listener accepts more. */
  static final int MAX_WAITING = 64;

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeQueue.class);

  private final String name;
  private final List<Thread> workers = new ArrayList<>();
  private final BlockingQueue<Step> steps = new PriorityBlockingQueue<>();
  private final AtomicLong arrivals = new AtomicLong();
  private long nextWarningNanos = System.nanoTime();

  /** @param reserved how many of the workers are platform threads */
  HandshakeQueue(String name, int workerCount, int reserved) {
    this.name = name;
    for (int i = 1; i <= workerCount; i++) {
      Thread.Builder kind = i <= reserved ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
      workers.add(kind.name(name + "-handshake-" + i).unstarted(this::work));
    }
  }

  /** @param started whether work was already spent on this handshake, which then goes before new ones */
  void submit(boolean started, Runnable step) {
    steps.add(new Step(started, arrivals.incrementAndGet(), step));
  }

  /** If the queue is full, waits for the steps that are in it now, so that later ones cannot keep the caller out. */
  void awaitTurn() throws InterruptedException {
    if (steps.size() >= MAX_WAITING) {
      warnOfOverload();
      CountDownLatch turn = new CountDownLatch(1);
      submit(false, turn::countDown);
      turn.await();
    }
  }

  @SuppressWarnings("ThreadPriorityCheck") // a virtual thread that yields is queued behind the runnable ones
  private void work() {
    while (isRunning()) {
      try {
        // Otherwise Jetty could run the connection's first request on this thread.
        Invocable.invokeNonBlocking(steps.take().work);
      } catch (InterruptedException stopped) {
        return;
      } catch (RuntimeException | Error e) {
        LOG.warn("a TLS handshake of listener {} failed unexpectedly", name, e);
      }
      if (Thread.currentThread().isVirtual()) {
        Thread.yield();
      }
    }
  }

  private synchronized void warnOfOverload() {
    long now = System.nanoTime();
    if (now - nextWarningNanos >= 0) {
      nextWarningNanos = now + WARNING_INTERVAL.toNanos();
      LOG.warn("new connections to listener {} are waiting for their TLS handshakes; if that lasts, let clients reuse "
          + "connections, or add CPU", name);
    }
  }

  @Override
  protected void doStart() {
    workers.forEach(Thread::start);
  }

  @Override
  protected void doStop() {
    workers.forEach(Thread::interrupt);
  }

  private record Step(boolean started, long arrival, Runnable work) implements Comparable<Step> {

    @Override
    public int compareTo(Step other) {
      return started == other.started ? Long.compare(arrival, other.arrival) : Boolean.compare(other.started, started);
    }
  }
}
