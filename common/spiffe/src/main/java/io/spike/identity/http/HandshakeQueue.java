package io.spike.identity.http;

import java.time.Duration;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of TLS handshakes on a few threads of their own. A handshake costs as much as several requests, so a
 * crowd of connecting clients would otherwise delay the requests of those that are connected. A step never waits for
 * the network, so slow clients hold no thread. Thread-safe.
 */
final class HandshakeQueue extends AbstractLifeCycle {

  /** Clients commonly give up after this long, and serving them anyway would make the next ones give up too. */
  static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeQueue.class);

  private final String name;
  private final ThreadPoolExecutor threads;
  private final LongSupplier nanoTime;
  private final AtomicLong arrivals = new AtomicLong();
  private long nextWarningNanos;

  HandshakeQueue(String name, int threadCount, LongSupplier nanoTime) {
    this.name = name;
    this.nanoTime = nanoTime;
    this.nextWarningNanos = nanoTime.getAsLong();
    threads = new ThreadPoolExecutor(threadCount, threadCount, 0, TimeUnit.SECONDS, new PriorityBlockingQueue<>(),
        Thread.ofPlatform().daemon().name(name + "-handshake-", 1).factory(), new ThreadPoolExecutor.DiscardPolicy());
  }

  /**
   * Queues a step.
   *
   * @param started whether work was already spent on this handshake, which then goes before new ones
   * @param abandon runs instead of the step after {@link #MAX_WAIT}
   */
  void submit(boolean started, Runnable step, Runnable abandon) {
    long deadline = nanoTime.getAsLong() + MAX_WAIT.toNanos();
    threads.execute(new Step(started, arrivals.incrementAndGet(), () -> {
      if (nanoTime.getAsLong() - deadline <= 0) {
        step.run();
      } else {
        warnOfOverload();
        abandon.run();
      }
    }));
  }

  private synchronized void warnOfOverload() {
    long now = nanoTime.getAsLong();
    if (now - nextWarningNanos >= 0) {
      nextWarningNanos = now + WARNING_INTERVAL.toNanos();
      LOG.warn("listener {} is closing connections that waited {} s for their TLS handshake; let clients reuse "
          + "connections, or add CPU", name, MAX_WAIT.toSeconds());
    }
  }

  @Override
  protected void doStop() {
    threads.shutdownNow();
  }

  private record Step(boolean started, long arrival, Runnable work) implements Runnable, Comparable<Step> {

    @Override
    public void run() {
      work.run();
    }

    @Override
    public int compareTo(Step other) {
      return started == other.started ? Long.compare(arrival, other.arrival) : Boolean.compare(other.started, started);
    }
  }
}
