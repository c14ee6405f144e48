package io.spike.cli.command;

import io.spike.api.BatchRequest;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a task for each of many secrets or tenants, in batches and with a progress counter. The batches start small, so that a mistake that
 * affects them all ends the command after one.
 *
 * @param activity for the counter, such as "copying"
 */
public record BatchedTasks(SpikeClient client, Console console, String activity, String unit, int maxBatch) {

  private static final int GROWTH = 4;
  /** A request about a tenant is more work than one about a secret. */
  private static final int MAX_TENANTS = 64;

  /** Makes its requests through {@code client}. */
  @FunctionalInterface
  public interface Task<T, R> {
    R run(SpikeClient client, T item) throws CommandException;
  }

  public BatchedTasks(SpikeClient client, Console console, String activity) {
    this(client, console, activity, "secrets", BatchRequest.MAX_REQUESTS);
  }

  public static BatchedTasks ofFolders(SpikeClient client, Console console) {
    return new BatchedTasks(client, console, "listing", "folders", BatchRequest.MAX_REQUESTS);
  }

  public static BatchedTasks ofTenants(SpikeClient client, Console console, String activity) {
    return new BatchedTasks(client, console, activity, "tenants", MAX_TENANTS);
  }

  /**
   * Passes the results to {@code results} in the order of {@code items}, on the calling thread. After a failure it starts no more
   * tasks, still passes on the results of that batch, and then throws the first failure, with the others as details.
   */
  public <T, R> void map(List<T> items, Task<T, R> task, Consumer<R> results) throws CommandException {
    try (Progress progress = Progress.start(console, activity, unit, items.size())) {
      for (int from = 0, size = 1; from < items.size(); from += size, size = Math.min(GROWTH * size, maxBatch)) {
        List<T> batch = items.subList(from, Math.min(items.size(), from + size));
        List<CompletableFuture<R>> futures = client.runInBatches(batch.stream().map(item -> bind(task, item)).toList());
        // The counter stays visible while the batch runs.
        CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new)).exceptionally(_ -> null).join();
        progress.hideDuring(() -> {
          collect(futures, results);
          console.out().flush();
        });
        progress.advance(batch.size());
      }
    }
  }

  private static <T, R> Function<SpikeClient, R> bind(Task<T, R> task, T item) {
    return batching -> {
      try {
        return task.run(batching, item);
      } catch (CommandException e) {
        throw new CompletionException(e);
      }
    };
  }

  private static <R> void collect(List<CompletableFuture<R>> running, Consumer<R> results) throws CommandException {
    List<Throwable> failures = new ArrayList<>();
    for (CompletableFuture<R> each : running) {
      try {
        results.accept(each.join());
      } catch (CompletionException e) {
        failures.add(Objects.requireNonNullElse(e.getCause(), e));
      }
    }
    if (failures.isEmpty())
      return;
    if (!(failures.getFirst() instanceof CommandException error))
      throw failures.getFirst() instanceof RuntimeException cause
          ? cause
          : new CompletionException(failures.getFirst());
    // Each message says what became of its secret, and some writes may have taken effect.
    for (String other : failures.stream().map(each -> String.valueOf(each.getMessage())).distinct().skip(1).toList()) {
      error = error.withDetail(other);
    }
    throw error;
  }
}
