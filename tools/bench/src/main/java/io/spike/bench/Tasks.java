package io.spike.bench;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs a benchmark's setup tasks concurrently. */
final class Tasks {

  private Tasks() {}

  /** Runs the tasks concurrently; throws if any fails. */
  static void runConcurrently(List<Callable<String>> work) throws BenchException, InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> each : threads.invokeAll(work)) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new BenchException(String.valueOf(e.getCause()), e);
    }
  }

  /** Runs {@code action} for each number from {@code from} to below {@code to}. */
  static void forEach(int from, int to, int threads, IntConsumer action) throws BenchException, InterruptedException {
    AtomicInteger next = new AtomicInteger(from);
    runConcurrently(Collections.nCopies(threads, () -> {
      for (int number; (number = next.getAndIncrement()) < to;) {
        action.accept(number);
      }
      return "";
    }));
  }
}
