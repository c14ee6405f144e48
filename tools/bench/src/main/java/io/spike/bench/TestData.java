package io.spike.bench;

import io.spike.api.RemoveVersionsRequest;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Tracks what a run writes to a cluster that outlives it, and removes it when the run ends or the process gets a signal.
 * It removes by name and never from a listing, so it cannot touch anything else. Thread-safe.
 */
final class TestData implements AutoCloseable {

  private static final int CLIENTS = 64;

  private final ClientSettings settings;
  private final Consumer<String> progress;
  private final Set<BenchmarkSecrets> runs = new LinkedHashSet<>();

  TestData(ClientSettings settings, Consumer<String> progress) {
    this.settings = settings;
    this.progress = progress;
  }

  /** Call it before the first write. */
  synchronized void add(BenchmarkSecrets secrets) {
    if (runs.add(secrets))
      Runtime.getRuntime().addShutdownHook(new Thread(this::close, "bench-cleanup"));
  }

  /** Reports what it could not remove, which does not invalidate the measurement. */
  @Override
  public synchronized void close() {
    for (BenchmarkSecrets run : runs) {
      boolean isIdle = run.stop();
      try (SpikeClient client = SpikeClient.open(settings)) {
        // Destroying them would make every node rewrite its files at once, and disturb the next measurement.
        remove("secrets under " + run.prefix(), "'spike secret delete -r " + run.prefix() + "'", run.attemptedCount(),
            index -> client
                .delete(new RemoveVersionsRequest(run.prefix() + (index + 1), List.of(), true, OptionalLong.empty())));
      }
      if (!isIdle)
        progress.accept("warning: some writes got no response, and may still appear under " + run.prefix());
    }
    runs.clear();
  }

  private void remove(String items, String command, long count, LongConsumer removal) {
    if (count == 0)
      return;
    progress.accept("removing " + count + " test " + items);
    AtomicLong next = new AtomicLong();
    Queue<SpikeException> failures = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CLIENTS; i++) {
        threads.execute(() -> {
          for (long index; (index = next.getAndIncrement()) < count;) {
            try {
              removal.accept(index);
            } catch (SpikeException e) {
              // What a failed write did not create is not found.
              if (e.kind() != SpikeException.Kind.NOT_FOUND) {
                failures.add(e);
                return;
              }
            }
          }
        });
      }
    }
    failures.stream().findFirst().ifPresent(
        e -> progress
            .accept("warning: test " + items + " may be left (" + e.getMessage() + "); remove them with " + command));
  }
}
