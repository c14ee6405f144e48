package io.spike.cli.tree;

import io.spike.cli.line.CommandException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Makes a bounded number of requests at a time. */
final class ParallelRequests {

  private static final int MAX_CONCURRENCY = 16;

  @FunctionalInterface
  interface Task<T, R> {
    R run(T item) throws CommandException;
  }

  private ParallelRequests() {}

  /**
   * Passes the results to {@code results} in the order of {@code items}, on the calling thread. After a failure it starts no more
   * tasks, still passes on the results of those that are running, and then throws the first failure.
   */
  static <T, R> void map(List<T> items, Task<T, R> task, Consumer<R> results) throws CommandException {
    Deque<CompletableFuture<R>> running = new ArrayDeque<>();
    CompletionException failure = null;
    for (Iterator<T> rest = items.iterator();;) {
      while (failure == null && running.size() < MAX_CONCURRENCY && rest.hasNext()) {
        running.add(start(task, rest.next()));
      }
      if (running.isEmpty())
        break;
      try {
        results.accept(running.remove().join());
      } catch (CompletionException e) {
        failure = failure == null ? e : failure;
      }
    }
    if (failure != null && failure.getCause() instanceof CommandException cause)
      throw cause;
    if (failure != null)
      throw failure;
  }

  private static <T, R> CompletableFuture<R> start(Task<T, R> task, T item) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return task.run(item);
      } catch (CommandException e) {
        throw new CompletionException(e);
      }
    }, Thread::startVirtualThread);
  }
}
