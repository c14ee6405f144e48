package io.spike.keeper;

import io.spike.store.crypto.SecretBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;

/**
 * Reads root key shards from the Keeper servers. Concurrent reads keep a slow one from using up the others' timeouts.
 */
final class ShardReads {

  /** One Keeper's response. */
  sealed interface ReadResult {

    /** Its shard, which the receiver closes. */
    record Holds(SecretBytes shard) implements ReadResult {}

    /** It has no shard. */
    record Empty() implements ReadResult {}

    /** It was unreachable or sent an invalid response. */
    record Failed(KeeperException failure) implements ReadResult {}
  }

  private ShardReads() {}

  /** Reads one Keeper, index from 1; root epoch 0 for the newest shard that it has. */
  static ReadResult read(KeeperClient keepers, int index, int rootEpoch) throws InterruptedException {
    try {
      var shard = keepers.fetchShard(index, rootEpoch);
      return shard.isPresent() ? new ReadResult.Holds(shard.get()) : new ReadResult.Empty();
    } catch (KeeperException e) {
      return new ReadResult.Failed(e);
    }
  }

  /** Runs {@code task} for indexes 1 to {@code count} sequentially; returns the results in that order. */
  static <T> List<T> runSequentially(int count, IntFunction<Callable<T>> task) throws InterruptedException {
    var results = new ArrayList<T>();
    for (int index = 1; index <= count; index++) {
      try {
        results.add(task.apply(index).call());
      } catch (InterruptedException | RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
    return results;
  }

  /** Runs {@code task} for indexes 1 to {@code count} concurrently; returns the results in that order. */
  static <T> List<T> runConcurrently(int count, IntFunction<Callable<T>> task) throws InterruptedException {
    var tasks = new ArrayList<Callable<T>>();
    for (int index = 1; index <= count; index++) {
      tasks.add(task.apply(index));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var results = new ArrayList<T>();
      for (var result : threads.invokeAll(tasks)) {
        results.add(result.get());
      }
      return results;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e.getCause());
    }
  }
}
