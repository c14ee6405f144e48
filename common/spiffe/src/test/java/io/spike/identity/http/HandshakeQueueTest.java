package io.spike.identity.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HandshakeQueueTest {

  private final AtomicLong now = new AtomicLong();
  private final HandshakeQueue queue = new HandshakeQueue("test", 1, now::get);
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Semaphore proceed = new Semaphore(0);

  @BeforeEach
  void occupyTheThread() throws Exception {
    queue.start();
    queue.submit(false, () -> {
      events.add("busy");
      proceed.acquireUninterruptibly();
    }, () -> {});
    assertThat(events.take()).isEqualTo("busy");
  }

  @AfterEach
  void stop() throws Exception {
    queue.stop();
  }

  private void submit(String name, boolean started) {
    queue.submit(started, () -> events.add(name), () -> events.add("abandoned " + name));
  }

  @Test
  void startedHandshakesGoFirstAndTheOthersInOrder() throws InterruptedException {
    submit("first", false);
    submit("second", false);
    submit("started", true);
    proceed.release();
    assertThat(List.of(events.take(), events.take(), events.take())).containsExactly("started", "first", "second");
  }

  @Test
  void handshakeThatWaitedTooLongIsAbandoned() throws InterruptedException {
    submit("old", false);
    now.addAndGet(HandshakeQueue.MAX_WAIT.toNanos() + 1);
    submit("new", false);
    proceed.release();
    assertThat(List.of(events.take(), events.take())).containsExactly("abandoned old", "new");
  }
}
