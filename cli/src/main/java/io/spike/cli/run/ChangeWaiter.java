package io.spike.cli.run;

import io.spike.api.Change;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Waits until a snapshot may be outdated. The cache's watch covers its secrets: it also reports lost access, and ends on
 * a node without a quorum. It knows nothing of new secrets, so each folder has an ordinary watch as well.
 */
final class ChangeWaiter {

  /** A node ends its response before this. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(6);

  private final String id = UUID.randomUUID().toString();

  /**
   * Also returns when the node ends its response, which it does every five minutes.
   *
   * @throws SpikeException if a watch fails
   */
  void await(SpikeClient client, Snapshot snapshot) throws InterruptedException {
    BlockingQueue<Optional<RuntimeException>> ends = new LinkedBlockingQueue<>();
    List<Thread> threads = new ArrayList<>();
    threads.add(start(ends, () -> client.changes().watchSecrets(id, snapshot.positions(), line -> {
      if (!line.outdated().isEmpty())
        ends.add(Optional.empty());
      // An expiry has no entry, so the node announces it beforehand.
      line.expiresMillis().values().stream().min(Long::compare).filter(millis -> millis < MAX_WAIT.toMillis())
          .ifPresent(millis -> {
            var _ = CompletableFuture.runAsync(() -> ends.add(Optional.empty()),
                CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
          });
    })));
    snapshot.folders().forEach((folder, position) -> threads.add(start(ends, () -> {
      try (Watch watch = client.changes().watch(folder, position)) {
        for (Change change; (change = watch.next()) != null;) {
          if (change.path().startsWith(folder))
            return;
        }
      }
    })));
    try {
      Optional<RuntimeException> failure = ends.take();
      if (failure.isPresent())
        throw failure.get();
    } finally {
      threads.forEach(Thread::interrupt);
    }
  }

  private static Thread start(BlockingQueue<Optional<RuntimeException>> ends, Runnable watch) {
    return Thread.ofVirtual().name("watch").start(() -> {
      try {
        watch.run();
        ends.add(Optional.empty());
      } catch (RuntimeException e) {
        ends.add(Optional.of(e));
      }
    });
  }
}
