package io.spike.rotator;

import io.spike.api.Change;
import io.spike.api.Rotation;
import io.spike.client.Changes;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds rules through a watch and a periodic listing, and reconciles each secret when its time comes. */
final class Controller implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Controller.class);
  private static final int WORKERS = 8;
  private static final Duration RETRY = Duration.ofSeconds(10);

  private final SpikeClient spike;
  private final Reconciler reconciler;
  private final RotatorMetrics metrics;
  private final Duration resyncInterval;
  private final Schedule schedule = new Schedule();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  /** A permit makes the next listing start at once. */
  private final Semaphore listNow = new Semaphore(0);

  private interface Task {
    void run() throws InterruptedException;
  }

  Controller(SpikeClient spike, Reconciler reconciler, RotatorMetrics metrics, Duration resyncInterval) {
    this.spike = spike;
    this.reconciler = reconciler;
    this.metrics = metrics;
    this.resyncInterval = resyncInterval;
  }

  void start() {
    repeat("list rotation rules", this::list);
    repeat("watch for changes", this::watch);
    for (int i = 0; i < WORKERS; i++) {
      repeat("reconcile a secret", this::work);
    }
  }

  private void repeat(String description, Task task) {
    threads.execute(() -> {
      try {
        while (!threads.isShutdown()) {
          try {
            task.run();
          } catch (RuntimeException e) {
            // Only the client's messages are known to contain no value.
            LOG.warn("cannot {}: {}", description,
                e instanceof SpikeException ? e.getMessage() : e.getClass().getName());
            Thread.sleep(RETRY);
          }
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void list() throws InterruptedException {
    listNow.drainPermits();
    List<Rotation> rotations = spike.rotations().list("").rotations();
    metrics.setStates(rotations);
    rotations.forEach(rotation -> Reconciler.nextWork(rotation).ifPresent(next -> schedule.add(rotation.path(), next)));
    boolean _ = listNow.tryAcquire(resyncInterval.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void watch() throws InterruptedException {
    // The listing covers everything up to this position.
    spike.whoAmI();
    try (Watch watch = spike.changes().watch("", spike.position(), Set.of(Changes.Include.METADATA))) {
      listNow.release();
      for (Change change = watch.next(); change != null; change = watch.next()) {
        metrics.rules.affectedBy(change.path()).forEach(rule -> schedule.add(rule, Instant.now()));
        if (change.kind().equals(Change.METADATA_CHANGED)) {
          schedule.add(change.path(), Instant.now());
        }
      }
    }
    Thread.sleep(RETRY);
  }

  private void work() throws InterruptedException {
    String path = schedule.take();
    try {
      reconciler.reconcile(path).ifPresent(next -> schedule.add(path, next));
    } finally {
      schedule.release(path);
    }
  }

  /** Interrupts rotations in progress, which is as safe as a crash. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
