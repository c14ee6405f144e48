package io.spike.sync;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.spike.api.Backoff;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller that copies SPIKE secrets to Kubernetes Secrets during one term of leadership. Turns changes in SPIKE
 * and in Kubernetes into work for the {@link Reconciler}.
 */
final class Controller implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Controller.class);
  // Each limit is below the next, so that one blocked namespace or tenant leaves room for the others.
  private static final int WORKERS_PER_NAMESPACE = 2;
  private static final int ACTIVE_PER_TENANT = 4;
  private static final int ACTIVE_IN_TOTAL = 12;
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(200), Duration.ofMinutes(5)).withJitter(0.5, 1);

  private final SyncSettings settings;
  private final SpikeClient spike;
  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;
  private final CopyFormat format;
  private final Reconciler reconciler;
  private final WorkQueue<SecretRef> queue;
  /** Covers whole reconciliations, because they hold values from the read of the copy until the write. */
  private final ConcurrencyLimit limit = new ConcurrencyLimit(ACTIVE_IN_TOTAL, ACTIVE_PER_TENANT);
  private final NamespaceRecovery recovery;
  private final @Nullable NamespaceInformer selectedNamespaces;
  private final Map<String, CopyInformer> informers = new ConcurrentHashMap<>();
  private final Map<String, TenantFeed> feeds = new HashMap<>();
  private volatile NamespaceBindings bindings;
  private boolean closed;

  Controller(SyncSettings settings, SpikeClient spike, KubernetesClient kubernetes, SyncMetrics metrics) {
    this.settings = settings;
    this.spike = spike;
    this.kubernetes = kubernetes;
    this.metrics = metrics;
    bindings = settings.bindings();
    format = new CopyFormat(settings.namespace(), settings.lease(), settings.metadataKeys());
    SecretCopies copies = new SecretCopies(kubernetes, metrics);
    ProblemReporter problems = new ProblemReporter(kubernetes, metrics);
    reconciler = new Reconciler(new SourceReader(spike, metrics), copies, format,
        settings.rollout() ? new Rollouts(kubernetes, metrics) : null, problems, settings.takeoverDelay());
    queue = new WorkQueue<>(this::reconcile, SecretRef::namespace, WORKERS_PER_NAMESPACE, BACKOFF);
    recovery = new NamespaceRecovery(problems::namespacesWithKubernetesErrors,
        namespace -> copies.canCreate(namespace, format.ownerLabels()), this::retryNow);
    selectedNamespaces = settings.namespaceSelector().isEmpty()
        ? null
        : new NamespaceInformer(kubernetes, settings.namespaceSelector(), settings.namespace(), this::onLabelsChanged);
  }

  synchronized void start() {
    bindings.namespaces().forEach(this::startInformer);
    bindings.tenants().forEach(this::startFeed);
    recovery.start();
    if (selectedNamespaces != null) {
      selectedNamespaces.start();
    }
  }

  private void startInformer(String namespace) {
    CopyInformer informer = new CopyInformer(kubernetes, namespace, format, metrics, this::onCopyChanged);
    informers.put(namespace, informer);
    // A namespace or its Role can be created after the controller has started.
    informer.start(() -> retryNow(namespace));
  }

  private void startFeed(String tenant) {
    SearchHistory history = new SearchHistory();
    TenantFeed feed = new TenantFeed(spike, tenant, settings, metrics,
        path -> bindings.targets(path).forEach(queue::add),
        found -> resync(tenant, found, history),
        () -> queue.retryNow(target -> tenant.equals(bindings.tenantByNamespace().get(target.namespace()))));
    feeds.put(tenant, feed);
    feed.start();
  }

  private void retryNow(String namespace) {
    queue.retryNow(target -> target.namespace().equals(namespace));
  }

  /** @param tenant empty if the namespace is no longer selected */
  private synchronized void onLabelsChanged(String namespace, String tenant) {
    NamespaceBindings next = bindings.withLabeled(namespace, tenant);
    if (closed || next.equals(bindings)) {
      return;
    }
    LOG.info("namespace {} is now bound to {}", namespace, tenant.isEmpty() ? "no tenant" : "tenant " + tenant);
    String previous = bindings.tenantByNamespace().get(namespace);
    bindings = next;
    CopyInformer informer = informers.remove(namespace);
    if (informer != null) {
      informer.targets().forEach(queue::add);
      informer.close();
    }
    retryNow(namespace);
    if (previous != null && !next.tenants().contains(previous)) {
      Objects.requireNonNull(feeds.remove(previous)).close();
    }
    if (!tenant.isEmpty()) {
      startInformer(namespace);
      TenantFeed feed = feeds.get(tenant);
      if (feed == null) {
        startFeed(tenant);
      } else {
        feed.searchSoon();
      }
    }
  }

  private WorkQueue.Result reconcile(SecretRef target) {
    NamespaceBindings current = bindings;
    if (!current.namespaces().contains(target.namespace())) {
      reconciler.forget(target);
      return new WorkQueue.Result(false, null);
    }
    try {
      return limit.run(current.tenant(target), () -> reconciler.reconcile(target, current));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new WorkQueue.Result(true, null);
    }
  }

  private void onCopyChanged(SecretRef target) {
    // Deleting a copy that was never verified can resolve its failure.
    queue.addIf(target, () -> isModified(target) || queue.isBackingOff(target));
  }

  /** False if the informer reports only what the reconciler wrote or saw last. */
  private boolean isModified(SecretRef target) {
    CopyInformer informer = informers.get(target.namespace());
    return !Objects.equals(informer == null ? null : informer.resourceVersion(target.name()),
        reconciler.resourceVersion(target));
  }

  /**
   * A search (a periodic listing of the tenant's secrets) only selects what to reconcile. It is no evidence, because it
   * omits secrets that the controller may not read.
   */
  private void resync(String tenant, List<FoundSecret> found, SearchHistory history) {
    NamespaceBindings current = bindings;
    Map<String, Revision> foundRevisions = new HashMap<>();
    found.forEach(secret -> foundRevisions.put(secret.path(), secret.revision()));
    Set<SecretRef> changed = history.update(foundRevisions, current);
    Set<SecretRef> targets = new LinkedHashSet<>();
    for (FoundSecret secret : found) {
      current.targets(secret.path()).stream().filter(target -> !current.needsConsent(target, secret.path())
          || secret.namespaces().contains(target.namespace())).forEach(targets::add);
    }
    current.namespaces(tenant).stream().map(informers::get).filter(Objects::nonNull)
        .forEach(informer -> targets.addAll(informer.targets()));
    for (SecretRef target : targets) {
      Revision expected = current.sourcePaths(target).stream().map(foundRevisions::get).filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
      // Every attempt is audited, so a search ends a backoff only if it has found a change.
      boolean skip = queue.isBackingOff(target)
          ? !changed.contains(target)
          : expected != null && reconciler.isCurrent(target, expected) && !isModified(target);
      if (!skip) {
        queue.add(target);
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (selectedNamespaces != null) {
      selectedNamespaces.close();
    }
    recovery.close();
    feeds.values().forEach(TenantFeed::close);
    informers.values().forEach(CopyInformer::close);
    queue.close();
  }
}
