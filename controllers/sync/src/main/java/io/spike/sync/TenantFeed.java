package io.spike.sync;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.spike.api.Backoff;
import io.spike.api.Change;
import io.spike.api.Position;
import io.spike.api.SearchSecretsRequest;
import io.spike.api.SearchSecretsResponse;
import io.spike.api.SecretType;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.SecretLocation;
import io.spike.client.Changes.Include;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports the changes to one tenant's SPIKE secrets that are synced to Kubernetes, from a watch and from periodic
 * searches (full listings). Every watch starts at the present and is followed by a search, so there is no resume
 * position that a restore could invalidate.
 */
final class TenantFeed implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TenantFeed.class);
  private static final int PAGE_SIZE = 200;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  /** Several heartbeats. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(45);
  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(15);

  private final SpikeClient spike;
  private final String tenant;
  private final String folder;
  private final Duration resyncInterval;
  private final SyncMetrics metrics;
  /** Looked up once, so that a search that outlives {@link #close} does not bring the series back. */
  private final GaugeDataPoint lastSearch;
  private final Consumer<String> onChange;
  private final Consumer<List<FoundSecret>> onSearch;
  private final Runnable onRecovery;
  private final Thread thread = Thread.ofVirtual().unstarted(this::run);
  /** Ends the wait for the next search. */
  private final Semaphore wakeUp = new Semaphore(0);
  private volatile Set<Include> include = Set.of(Include.METADATA, Include.EXPIRY);
  /** Consecutive searches that failed or found nothing. */
  private long emptyOrFailedSearches;
  private boolean lastSearchFailed;
  private String lastError = "";

  /**
   * @param onChange receives the path of a secret that changed
   * @param onSearch receives the secrets of type kubernetes that have not expired
   * @param onRecovery runs when a search succeeds after one that failed
   */
  TenantFeed(SpikeClient spike, String tenant, SyncSettings settings, SyncMetrics metrics, Consumer<String> onChange,
      Consumer<List<FoundSecret>> onSearch, Runnable onRecovery) {
    this.spike = spike;
    this.tenant = tenant;
    this.folder = SecretLocation.clusterFolder(tenant, settings.bindings().cluster());
    this.resyncInterval = settings.resyncInterval();
    this.metrics = metrics;
    this.lastSearch = metrics.lastSearch.labelValues(tenant);
    this.onChange = onChange;
    this.onSearch = onSearch;
    this.onRecovery = onRecovery;
  }

  void start() {
    thread.start();
  }

  /** Searches without waiting for the interval. */
  void searchSoon() {
    wakeUp.release();
  }

  private void run() {
    Backoff backoff = Backoff.of(Duration.ofSeconds(1), MAX_RETRY_DELAY).withJitter(0.5, 1);
    try {
      for (long failures = 0;; failures++) {
        try (Watch watch = spike.changes().watch(folder, null, include)) {
          searchWhileWatching(watch);
          failures = watch.position() == null ? failures : 0;
        }
        Thread.sleep(backoff.delay(failures));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Searches periodically until the watch ends or stalls. */
  private void searchWhileWatching(Watch watch) throws InterruptedException {
    AtomicBoolean ended = new AtomicBoolean();
    Thread eventThread = Thread.ofVirtual().start(() -> {
      try {
        consume(watch);
      } finally {
        ended.set(true);
        wakeUp.release();
      }
    });
    // A change between the search and the start of the watch would be missed.
    while (watch.position() == null && eventThread.isAlive()) {
      eventThread.join(POLL_INTERVAL);
    }
    Position position = watch.position();
    long lastAdvanceNanos = System.nanoTime();
    while (true) {
      wakeUp.drainPermits();
      Duration pause = search();
      if (!ended.get()) {
        var _ = wakeUp.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
      }
      if (ended.get()) {
        return;
      }
      // Our own searches are logged, so the position advances unless the node is cut off or the log was replaced.
      if (!Objects.equals(position, watch.position())) {
        position = watch.position();
        lastAdvanceNanos = System.nanoTime();
      } else if (System.nanoTime() - lastAdvanceNanos > STALL_TIMEOUT.toNanos()) {
        return;
      }
    }
  }

  private void consume(Watch watch) {
    try {
      for (Change change; (change = watch.next()) != null;) {
        onChange.accept(change.path());
      }
    } catch (SpikeException e) {
      // The search reports a tenant that stays unavailable.
      LOG.atLevel(watch.position() == null && e.kind() != SpikeException.Kind.INVALID ? Level.DEBUG : Level.WARN)
          .log("tenant {}: the watch failed and will be reopened: {}", tenant, Errors.describe(e));
      if (e.kind() == SpikeException.Kind.INVALID) {
        // There are too many secrets for expiry events. The reconciler's timers cover known expiry times.
        include = Set.of(Include.METADATA);
      }
    }
  }

  /** Returns the time until the next search. It is short after an empty result, because granting the policy causes no event. */
  private Duration search() throws InterruptedException {
    try {
      List<FoundSecret> found = findAll();
      lastSearch.set((double) Instant.now().getEpochSecond());
      onSearch.accept(found);
      if (lastSearchFailed) {
        lastSearchFailed = false;
        onRecovery.run();
      }
      logIfNew(found.isEmpty()
          ? "found no secrets of type kubernetes in " + folder + "; if there are any, check the controller's policy"
          : "");
      emptyOrFailedSearches = found.isEmpty() ? emptyOrFailedSearches + 1 : 0;
    } catch (RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      logIfNew("the search failed: " + Errors.describe(e));
      lastSearchFailed = true;
      emptyOrFailedSearches++;
    }
    return emptyOrFailedSearches == 0
        ? resyncInterval
        : Backoff.of(Duration.ofMillis(500), resyncInterval).delay(emptyOrFailedSearches);
  }

  private List<FoundSecret> findAll() {
    List<FoundSecret> found = new ArrayList<>();
    SearchSecretsRequest request = new SearchSecretsRequest(folder, SecretType.KUBERNETES, "", null, "", PAGE_SIZE);
    while (true) {
      SearchSecretsResponse page = spike.call(SecretEndpoints.SEARCH_SECRETS, request);
      page.secrets().stream().filter(secret -> !secret.attributes().isExpired(Instant.now()))
          .map(FoundSecret::of).forEach(found::add);
      if (page.next().isEmpty()) {
        return found;
      }
      request = request.next(page);
    }
  }

  private void logIfNew(String error) {
    if (!error.isEmpty() && !error.equals(lastError)) {
      LOG.warn("tenant {}: {}", tenant, error);
    }
    lastError = error;
  }

  @Override
  public void close() {
    thread.interrupt();
    metrics.lastSearch.remove(tenant);
  }
}
