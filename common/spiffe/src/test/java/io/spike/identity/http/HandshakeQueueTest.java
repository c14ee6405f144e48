package io.spike.identity.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HandshakeQueueTest {

  private final HandshakeQueue queue = new HandshakeQueue("test", 1, 1);
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Semaphore proceed = new Semaphore(0);

  @BeforeEach
  void occupyTheThread() throws Exception {
    queue.start();
    queue.submit(false, () -> {
      events.add("busy");
      proceed.acquireUninterruptibly();
    });
    assertThat(events.take()).isEqualTo("busy");
  }

  @AfterEach
  void stop() throws Exception {
    queue.stop();
  }

  private void submit(String name, boolean started) {
    queue.submit(started, () -> events.add(name));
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
  void fullQueueDelaysListenerOnlyForEarlierSteps() throws InterruptedException {
    for (int i = 0; i < HandshakeQueue.MAX_WAITING; i++) {
      queue.awaitTurn();
      submit("earlier", false);
    }
    // Like peers that send their handshakes byte by byte, these keep the queue full.
    for (int i = 0; i < 2 * HandshakeQueue.MAX_WAITING; i++) {
      repeatForever();
    }
    proceed.release();
    queue.awaitTurn();
    assertThat(events).hasSize(HandshakeQueue.MAX_WAITING);
  }

  private void repeatForever() {
    queue.submit(false, this::repeatForever);
  }

  @Test
  void idleProcessorsRunStepsBesideReservedThreads() throws Exception {
    HandshakeQueue wide = new HandshakeQueue("wide", 2, 1);
    wide.start();
    for (int i = 0; i < 2; i++) {
      wide.submit(false, () -> {
        events.add(Thread.currentThread().isVirtual() ? "virtual" : "platform");
        proceed.acquireUninterruptibly();
      });
    }
    assertThat(List.of(events.take(), events.take())).containsExactlyInAnyOrder("virtual", "platform");
    proceed.release(3);
    wide.stop();
  }
}
