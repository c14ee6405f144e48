package io.spike.nexus.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SharedFlushTest {

  @Test
  void callersDuringFlushShareTheNext() throws Exception {
    AtomicInteger flushes = new AtomicInteger();
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    SharedFlush shared = new SharedFlush(() -> {
      release.join();
      return List.of("flush " + flushes.incrementAndGet());
    });
    List<FutureTask<List<String>>> calls = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      calls.add(new FutureTask<>(shared::await));
      Thread caller = Thread.ofPlatform().daemon().start(calls.getLast());
      Awaitility.await().until(() -> caller.getState() == Thread.State.WAITING);
    }

    release.complete(true);

    assertThat(calls).map(call -> call.get().getFirst()).containsExactly("flush 1", "flush 2", "flush 2");
  }
}
