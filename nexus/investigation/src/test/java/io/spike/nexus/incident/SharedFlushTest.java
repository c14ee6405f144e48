package io.spike.nexus.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SharedFlushTest {

  /** A silent node makes a flush last until its timeout, and clients do not wait for two. */
  @Test
  void callerDoesNotWaitForEarlierFlush() throws Exception {
    AtomicInteger flushes = new AtomicInteger();
    CompletableFuture<List<String>> slowFlush = new CompletableFuture<>();
    SharedFlush shared = new SharedFlush(() -> flushes.incrementAndGet() == 1 ? slowFlush.join() : List.of("second"));
    FutureTask<List<String>> first = start(shared::await);
    Awaitility.await().until(() -> flushes.get() == 1);

    assertThat(start(shared::await).get(10, TimeUnit.SECONDS)).containsExactly("second");

    slowFlush.complete(List.of("first"));
    assertThat(first.get()).containsExactly("first");
  }

  @Test
  void callersShareFlushesThatStartAfterTheirCalls() throws Exception {
    AtomicInteger flushes = new AtomicInteger();
    long start = System.nanoTime();
    SharedFlush shared = new SharedFlush(() -> List.of(Integer.toString(flushes.incrementAndGet())));
    List<FutureTask<Boolean>> calls = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      calls.add(start(() -> flushes.get() < Integer.parseInt(shared.await().getFirst())));
    }

    assertThat(calls).map(call -> call.get()).containsOnly(true);
    assertThat(flushes).hasValueLessThan(calls.size());
    // A slower machine only raises this bound.
    long intervals = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / 100;
    assertThat(flushes.longValue()).as("at most ten flushes per second").isLessThanOrEqualTo(1 + intervals);
  }

  private static <T> FutureTask<T> start(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.startVirtualThread(task);
    return task;
  }
}
