package io.spike.cli.importing;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Sends the requests for many items at once. */
final class ConcurrentTasks {
  private static final int CONCURRENCY = 16;

  @FunctionalInterface
  interface Task<T> {
    void run(T item) throws IOException, InterruptedException;
  }

  private ConcurrentTasks() {}

  /** Stops at the first failure. */
  static <T> void forEach(Collection<T> items, Task<T> task) throws IOException, InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory())) {
      List<Future<?>> results = items.stream().<Future<?>>map(item -> threads.submit(() -> {
        task.run(item);
        return null;
      })).toList();
      try {
        for (Future<?> result : results) {
          result.get();
        }
      } catch (ExecutionException e) {
        // Otherwise each remaining item would use up its own retries first.
        threads.shutdownNow();
        switch (Objects.requireNonNullElse(e.getCause(), e)) {
          case IOException failure -> throw failure;
          case RuntimeException failure -> throw failure;
          default -> throw new IOException(e.getCause());
        }
      }
    }
  }
}
