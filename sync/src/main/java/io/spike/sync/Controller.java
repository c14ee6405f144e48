package io.spike.sync;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.spike.api.Backoff;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The controller that copies SPIKE secrets to Kubernetes Secrets during one term of leadership. Turns changes in SPIKE
 * and in Kubernetes into work for the {@link Reconciler}.
 */
final class Controller implements AutoCloseable {

  // Each limit is below the next, so that one blocked namespace or tenant leaves room for the others.
  private static final int WORKERS_PER_NAMESPACE = 2;
  private static final int ACTIVE_PER_TENANT = 4;
  private static final int ACTIVE_IN_TOTAL = 12;
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(200), Duration.ofMinutes(5)).withJitter(0.5, 1);

  private final NamespaceBindings bindings;
  private final Reconciler reconciler;
  private final WorkQueue<SecretRef> queue;
  /** Covers whole reconciliations, because they hold values from the read of the copy until the write. */
  private final ConcurrencyLimit limit = new ConcurrencyLimit(ACTIVE_IN_TOTAL, ACTIVE_PER_TENANT);
  private final Map<String, CopyInformer> informers = new HashMap<>();
  private final List<TenantFeed> feeds = new ArrayList<>();

  Controller(SyncSettings settings, SpikeClient spike, KubernetesClient kubernetes, SyncMetrics metrics) {
    bindings = settings.bindings();
    CopyFormat format = new CopyFormat(settings.namespace(), settings.lease(), settings.metadataKeys());
    reconciler = new Reconciler(bindings, new SourceReader(spike, metrics), new SecretCopies(kubernetes, metrics),
        format,
        settings.rollout() ? new Rollouts(kubernetes, metrics) : null, new ProblemReporter(kubernetes, metrics));
    queue = new WorkQueue<>(this::reconcile, SecretRef::namespace, WORKERS_PER_NAMESPACE, BACKOFF);
    for (String namespace : bindings.namespaces()) {
      informers.put(namespace,
          new CopyInformer(kubernetes, namespace, format.ownerLabels(), metrics, this::onCopyChanged));
    }
    for (String tenant : bindings.tenants()) {
      SearchHistory history = new SearchHistory(bindings);
      feeds.add(new TenantFeed(spike, tenant, settings, metrics, path -> bindings.targets(path).forEach(queue::add),
          foundRevisions -> resync(tenant, foundRevisions, history.update(foundRevisions)),
          () -> queue.retryNow(target -> bindings.tenant(target).equals(tenant))));
    }
  }

  void start() {
    // A namespace or its Role can be created after the controller has started.
    informers.forEach(
        (namespace, informer) -> informer.start(() -> queue.retryNow(target -> target.namespace().equals(namespace))));
    feeds.forEach(TenantFeed::start);
  }

  private WorkQueue.Result reconcile(SecretRef target) {
    try {
      return limit.run(bindings.tenant(target), () -> reconciler.reconcile(target));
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
    return !Objects.equals(informer(target.namespace()).resourceVersion(target.name()),
        reconciler.resourceVersion(target));
  }

  private CopyInformer informer(String namespace) {
    return Objects.requireNonNull(informers.get(namespace));
  }

  /**
   * A search (a periodic listing of the tenant's secrets) only selects what to reconcile. It is no evidence, because it
   * omits secrets that the controller may not read.
   */
  private void resync(String tenant, Map<String, Revision> foundRevisions, Set<SecretRef> changed) {
    Set<SecretRef> targets = new LinkedHashSet<>();
    foundRevisions.keySet().forEach(path -> targets.addAll(bindings.targets(path)));
    bindings.namespaces(tenant).forEach(namespace -> targets.addAll(informer(namespace).targets()));
    for (SecretRef target : targets) {
      Revision expected = bindings.sourcePaths(target).stream().map(foundRevisions::get).filter(Objects::nonNull)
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
  public void close() {
    feeds.forEach(TenantFeed::close);
    informers.values().forEach(CopyInformer::close);
    queue.close();
  }
}
