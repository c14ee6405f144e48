package io.spike.bench;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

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
}
