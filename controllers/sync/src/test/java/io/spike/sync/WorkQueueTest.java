package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Backoff;
import io.spike.sync.WorkQueue.Result;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WorkQueueTest {

  private static final Result DONE = new Result(false, null);
  private static final Duration LONG = Duration.ofHours(1);

  private final BlockingQueue<String> started = new LinkedBlockingQueue<>();

  /** One worker for each first letter. */
  private WorkQueue<String> queue(Duration backoff, Function<String, Result> processor) {
    return new WorkQueue<>(key -> {
      started.add(key);
      return processor.apply(key);
    }, key -> key.substring(0, 1), 1, Backoff.of(backoff, backoff));
  }

  @Test
  void blockedKeyGroupDeduplicatesQueuedKeysWithoutDelayingOtherGroups() throws Exception {
    Semaphore gate = new Semaphore(0);
    try (WorkQueue<String> queue = queue(LONG, key -> {
      gate.acquireUninterruptibly(key.startsWith("a") ? 1 : 0);
      return DONE;
    })) {
      queue.add("a1");
      assertThat(started.take()).isEqualTo("a1");
      queue.add("a1");
      queue.addIf("a1", () -> false);
      queue.add("a2");
      queue.add("a2");
      queue.add("b1");
      assertThat(started.take()).isEqualTo("b1");
      gate.release(10);
      assertThat(started.take()).isEqualTo("a2");
      assertThat(started.take()).isEqualTo("a1");
      queue.add("a3");
      assertThat(started.take()).isEqualTo("a3");
    }
  }

  @Test
  void failedKeyIsRetriedUntilSuccess() {
    try (WorkQueue<String> queue = queue(Duration.ofMillis(1), _ -> new Result(started.size() < 3, null))) {
      queue.add("a");
      await().until(() -> started.size() == 3 && !queue.isBackingOff("a"));
    }
  }

  @Test
  void scheduledRecheckOrExplicitRetrySkipsBackoffDelay() {
    try (WorkQueue<String> queue = queue(LONG,
        _ -> new Result(true, started.size() == 1 ? Duration.ofMillis(-5) : null))) {
      queue.add("a");
      await().until(() -> started.size() == 2);
      queue.retryNow("a"::equals);
      await().until(() -> started.size() == 3);
    }
  }
}
