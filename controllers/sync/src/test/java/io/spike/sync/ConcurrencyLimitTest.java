package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConcurrencyLimitTest {

  private final ConcurrencyLimit limit = new ConcurrencyLimit(2, 1);
  private final BlockingQueue<String> started = new LinkedBlockingQueue<>();

  /** Returns once the task waits, for the limit or for its gate. */
  private void submit(String tenant, Semaphore gate) {
    Thread thread = Thread.ofVirtual().start(() -> {
      try {
        limit.run(tenant, () -> {
          started.add(tenant);
          gate.acquireUninterruptibly();
          return tenant;
        });
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    });
    await().pollInterval(Duration.ofMillis(1)).until(() -> thread.getState() == Thread.State.WAITING);
  }

  @Test
  void tenantBacklogDoesNotDelayOtherTenants() throws Exception {
    Semaphore first = new Semaphore(0);
    Semaphore rest = new Semaphore(0);
    submit("a", first);
    assertThat(started.take()).isEqualTo("a");
    submit("a", rest);
    submit("b", rest);
    assertThat(started.take()).isEqualTo("b");
    submit("c", rest);
    assertThat(started).isEmpty();

    first.release();
    assertThat(started.take()).isEqualTo("c");
    rest.release(3);
    assertThat(started.take()).isEqualTo("a");
  }
}
