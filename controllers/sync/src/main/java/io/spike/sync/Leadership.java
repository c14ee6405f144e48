package io.spike.sync;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Controller} that syncs secrets to Kubernetes while this replica holds the leader election Lease. A
 * replica that loses the Lease becomes a standby. Thread-safe.
 */
final class Leadership implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
  // The defaults of Kubernetes' own controllers.
  private static final Duration LEASE_DURATION = Duration.ofSeconds(15);
  private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);
  private static final Duration RETRY_PERIOD = Duration.ofSeconds(2);

  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;
  private final Supplier<Controller> controllerFactory;
  private final LeaderElectionConfig config;
  private volatile boolean ready;
  private @Nullable CompletableFuture<?> election;
  private @Nullable Controller controller;
  private boolean closed;

  Leadership(KubernetesClient kubernetes, SyncSettings settings, SyncMetrics metrics,
      Supplier<Controller> controllerFactory) {
    this.kubernetes = kubernetes;
    this.metrics = metrics;
    this.controllerFactory = controllerFactory;
    this.config = new LeaderElectionConfigBuilder().withName(settings.lease()).withLock(new ReportingLock(settings))
        .withLeaseDuration(LEASE_DURATION).withRenewDeadline(RENEW_DEADLINE).withRetryPeriod(RETRY_PERIOD)
        .withReleaseOnCancel(true)

        .withLeaderCallbacks(new LeaderCallbacks(this::onStartLeading, this::onStopLeading, _ -> {})).build();
  }

  synchronized void start() {
    if (!closed) {
      election = kubernetes.leaderElector().withConfig(config).build().start();
      var _ = election.whenCompleteAsync((_, _) -> {
        onStopLeading();
        start();
      }, CompletableFuture.delayedExecutor(RETRY_PERIOD.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  /** Whether this replica has seen the Lease. It does not depend on SPIKE, so that a sealed store does not block a rollout. */
  boolean isReady() {
    return ready;
  }

  private synchronized void onStartLeading() {
    ready = true;
    if (!closed && controller == null) {
      LOG.info("became the leader");
      controller = controllerFactory.get();
      controller.start();
      metrics.leader.set(1);
    }
  }

  private synchronized void onStopLeading() {
    if (controller != null) {
      controller.close();
      controller = null;
      metrics.clearLeaderState();
      LOG.info("no longer the leader");
    }
  }

  /** Stops the controller, then releases the Lease so that a standby need not wait for it to expire. */
  @Override
  public void close() {
    CompletableFuture<?> running;
    synchronized (this) {
      closed = true;
      onStopLeading();
      running = election;
    }
    // The elector calls back while it holds its own lock, so do not hold ours.
    if (running != null) {
      running.cancel(true);
    }
  }

  /** Logs failures, because fabric8's own logging is off. */
  private final class ReportingLock extends LeaseLock {

    private volatile String lastError = "";

    ReportingLock(SyncSettings settings) {
      super(settings.namespace(), settings.lease(), settings.identity());
    }

    @Override
    public synchronized @Nullable LeaderElectionRecord get(KubernetesClient client) {
      try {
        LeaderElectionRecord record = super.get(client);
        ready |= record != null;
        return record;
      } catch (KubernetesClientException e) {
        throw logIfNew(e);
      }
    }

    @Override
    public synchronized void create(KubernetesClient client, LeaderElectionRecord record) {
      write(() -> super.create(client, record));
    }

    @Override
    public synchronized void update(KubernetesClient client, LeaderElectionRecord record) {
      write(() -> super.update(client, record));
    }

    private void write(Runnable request) {
      try {
        request.run();
        lastError = "";
      } catch (KubernetesClientException e) {
        // A conflict means that another replica was faster.
        throw e.getCode() == 409 ? e : logIfNew(e);
      }
    }

    private KubernetesClientException logIfNew(KubernetesClientException failure) {
      String error = Errors.describe(failure);
      if (!error.equals(lastError)) {
        LOG.warn("cannot access {}: {}", describe(), error);
      }
      lastError = error;
      return failure;
    }
  }
}
