package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class WriteBatcherTest {

  private static final int WRITERS = 40;
  private static final int MAX_IN_FLIGHT = 2;

  @Test
  void queuedWritesShareOneBatchAndResult() throws Exception {
    Queue<Integer> writes = new ConcurrentLinkedQueue<>();
    Semaphore gate = new Semaphore(0);
    try (WriteBatcher batcher = new WriteBatcher(joined -> {
      writes.add(joined.length);
      gate.acquireUninterruptibly();
      return joined.length == 1;
    }); ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> results = new ArrayList<>();
      for (int i = 0; i < MAX_IN_FLIGHT; i++) {
        results.add(writers.submit(() -> batcher.write(new byte[1])));
        int begun = i + 1;
        await(() -> writes.size() == begun);
      }
      for (int i = MAX_IN_FLIGHT; i < WRITERS; i++) {
        results.add(writers.submit(() -> batcher.write(new byte[1])));
      }
      await(() -> batcher.queuedCount() == WRITERS - MAX_IN_FLIGHT);
      gate.release(WRITERS);
      for (int i = 0; i < WRITERS; i++) {
        assertThat(results.get(i).get()).isEqualTo(i < MAX_IN_FLIGHT);
      }
    }
    assertThat(writes).containsExactly(1, 1, WRITERS - MAX_IN_FLIGHT);
  }

  @Test
  void failedBatchFailsOnlyItsWriters() {
    AtomicInteger writes = new AtomicInteger();
    try (WriteBatcher batcher = new WriteBatcher(_ -> {
      if (writes.getAndIncrement() < MAX_IN_FLIGHT)
        throw new IllegalStateException("no leader");
      return true;
    })) {
      for (int i = 0; i < MAX_IN_FLIGHT; i++) {
        assertThatThrownBy(() -> batcher.write(new byte[1])).hasMessageContaining("no leader");
      }
      assertThat(batcher.write(new byte[1])).isTrue();
    }
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      Thread.onSpinWait();
    }
  }
}
