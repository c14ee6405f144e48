package io.spike.chaos.cluster;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a task for several items at once. */
public final class Parallel {

  @FunctionalInterface
  public interface Task<T> {
    void run(T item) throws IOException, InterruptedException;
  }

  private Parallel() {}

  /** Waits for all tasks, and then throws the first failure. */
  public static <T> void forEach(Collection<T> items, Task<T> task) throws IOException, InterruptedException {
    List<Callable<T>> tasks = items.stream().<Callable<T>>map(item -> () -> {
      task.run(item);
      return item;
    }).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<T> result : threads.invokeAll(tasks)) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getMessage(), e);
    }
  }
}
